---
steps:
  - action: update
    description: 'update service api: hostname from '''' to ''a'''
    call: POST /services/apiid/update
    query:
      version: 40
    body:
      Name: api
      Labels: {}
      TaskTemplate:
        ContainerSpec:
          Image: shop:1
          Secrets:
            - SecretID: db2id
              SecretName: db-2
              File:
                Name: db
                UID: '0'
                GID: '0'
                Mode: 292
          Hostname: a
        Networks: []
      Mode:
        Replicated:
          Replicas: 2
      UpdateConfig:
        Parallelism: 1
        Order: start-first
    impact: replaces 2 tasks
  - action: remove
    description: remove secret db
    call: DELETE /secrets/db1id
gone: []
after:
  api:
    mode: replicated
    replicas: 2
    image: shop:1
    hostname: a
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
