---
steps:
  - action: create
    description: 'create service web: nginx:1.27, 1 replica, constraints node.labels.zone == b and node.role == manager'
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
          Constraints:
            - node.labels.zone == b
            - node.role == manager
      Mode:
        Replicated: {}
warnings:
  - 'services[0] (web): no node meets all constraints: node.labels.zone == b, node.role == manager. The tasks wait for such a node.'
gone: []
after:
  web:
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
    placement:
      constraints:
        - node.labels.zone == b
        - node.role == manager
