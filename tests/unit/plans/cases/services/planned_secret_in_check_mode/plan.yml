---
check_mode: true
steps:
  - action: create
    description: 'create service api: shop:1, 1 replica, networks back, secrets db'
    call: POST /services/create
    body:
      Name: api
      Labels:
        io.meshwork.swarm.owned: 'true'
      EndpointSpec:
        Mode: vip
      TaskTemplate:
        ContainerSpec:
          Image: shop:1@sha256:1
          Secrets:
            - File:
                UID: '0'
                GID: '0'
                Mode: 292
                Name: db
              SecretName: db
        Networks:
          - Target: back
      Mode:
        Replicated: {}
gone: []
after:
  api:
    mode: replicated
    replicas: 1
    image: shop:1@sha256:1
    read_only: false
    stop_grace_period: 10s
    secrets:
      - source: db
        target: db
        uid: '0'
        gid: '0'
        mode: '0444'
    networks:
      - name: back
    endpoint_mode: vip
    update_config:
      parallelism: 1
      failure_action: pause
      monitor: 5s
      order: stop-first
    rollback_config:
      parallelism: 1
      failure_action: pause
      monitor: 5s
      order: stop-first
    restart_policy:
      condition: any
      delay: 5s
