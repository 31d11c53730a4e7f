---
steps:
  - action: create
    description: 'create service web: nginx:1.27, 2 replicas'
    call: POST /services/create
    body:
      Name: web
      Labels:
        io.meshwork.swarm.owned: 'true'
      EndpointSpec:
        Mode: vip
      TaskTemplate:
        ContainerSpec:
          Image: nginx:1.27@sha256:1
        Placement:
          MaxReplicas: 1
      Mode:
        Replicated:
          Replicas: 2
      UpdateConfig:
        Parallelism: 1
        FailureAction: pause
        Delay: 0
        Monitor: 5000000000
        MaxFailureRatio: 0
        Order: start-first
gone: []
after:
  web:
    mode: replicated
    replicas: 2
    image: nginx:1.27@sha256:1
    read_only: false
    stop_grace_period: 10s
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
    placement:
      replicas_max_per_node: 1
