---
steps:
  - action: update
    description: 'update service api: image from ''shop:1'' to ''shop:2'', update_config.monitor from ''5s'' to ''2m'''
    call: POST /services/apiid/update
    query:
      version: 40
    body:
      Name: api
      Labels: {}
      TaskTemplate:
        ContainerSpec:
          Image: shop:2
          Secrets:
            - SecretID: db1id
              SecretName: db
              File:
                Name: db
                UID: '0'
                GID: '0'
                Mode: 292
        Networks: []
      Mode:
        Replicated:
          Replicas: 2
      UpdateConfig:
        Parallelism: 1
        FailureAction: pause
        Delay: 0
        Monitor: 120000000000
        MaxFailureRatio: 0
        Order: start-first
    impact: replaces 2 tasks
warnings:
  - 'services[0] (api): Docker monitors new tasks for 2m (update_config.monitor), but the run waits only 60 s and will fail. Raise swarm_wait_timeout,
    or the option wait_timeout of the module.'
gone: []
after:
  api:
    mode: replicated
    replicas: 2
    image: shop:2
    read_only: false
    stop_grace_period: 10s
    secrets:
      - source: db (superseded)
        target: db
        uid: '0'
        gid: '0'
        mode: '0444'
    endpoint_mode: vip
    update_config:
      parallelism: 1
      failure_action: pause
      monitor: 2m
      order: start-first
    rollback_config:
      parallelism: 1
      failure_action: pause
      monitor: 5s
      order: stop-first
    restart_policy:
      condition: any
      delay: 5s
