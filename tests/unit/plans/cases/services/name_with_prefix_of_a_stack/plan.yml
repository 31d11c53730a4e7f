---
steps:
  - action: create
    description: 'create service shop_api: nginx:1.27, 1 replica'
    call: POST /services/create
    body:
      Name: shop_api
      Labels:
        io.meshwork.swarm.owned: 'true'
      EndpointSpec:
        Mode: vip
      TaskTemplate:
        ContainerSpec:
          Image: nginx:1.27@sha256:1
      Mode:
        Replicated: {}
gone: []
after:
  shop_api:
    mode: replicated
    replicas: 1
    image: nginx:1.27@sha256:1
    read_only: false
    stop_grace_period: 10s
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
