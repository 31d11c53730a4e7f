---
check_mode: true
steps:
  - action: update
    description: 'update service api: image from ''shop:1'' to ''shop:2'', secret db -> db-2'
    call: POST /services/apiid/update
    query:
      version: 40
    body:
      Name: api
      Labels: {}
      TaskTemplate:
        ContainerSpec:
          Image: shop:2@sha256:1
          Secrets:
            - SecretName: db-2
              File:
                Name: db
                UID: '0'
                GID: '0'
                Mode: 292
              SecretID: (new secret db-2)
        Networks: []
      Mode:
        Replicated:
          Replicas: 2
      UpdateConfig:
        Parallelism: 1
        Order: start-first
    impact: replaces 2 tasks
gone: []
after:
  api:
    mode: replicated
    replicas: 2
    image: shop:2@sha256:1
    read_only: false
    stop_grace_period: 10s
    secrets:
      - source: db
        target: db
        uid: '0'
        gid: '0'
        mode: '0444'
    endpoint_mode: vip
    update_config:
      parallelism: 1
      failure_action: pause
      monitor: 5s
      order: start-first
    rollback_config:
      parallelism: 1
      failure_action: pause
      monitor: 5s
      order: stop-first
    restart_policy:
      condition: any
      delay: 5s
