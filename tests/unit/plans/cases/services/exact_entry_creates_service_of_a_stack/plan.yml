---
steps:
  - action: create
    description: 'create service shop_api: api:1, 1 replica'
    call: POST /services/create
    body:
      Name: shop_api
      Labels:
        com.docker.stack.namespace: shop
      EndpointSpec:
        Mode: vip
      TaskTemplate:
        ContainerSpec:
          Privileges: {}
          Image: api:1@sha256:1
        Resources: {}
        Placement: {}
      Mode:
        Replicated: {}
gone: []
after:
  shop_api:
    mode: replicated
    replicas: 1
    image: api:1@sha256:1
    read_only: false
    stop_grace_period: 10s
    labels:
      com.docker.stack.namespace: shop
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
