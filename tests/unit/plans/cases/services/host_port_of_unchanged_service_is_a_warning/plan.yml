---
steps:
  - action: create
    description: 'create service new: nginx:1.27, 1 replica'
    call: POST /services/create
    body:
      Name: new
      Labels:
        io.meshwork.swarm.owned: 'true'
      EndpointSpec:
        Mode: vip
      TaskTemplate:
        ContainerSpec:
          Image: nginx:1.27@sha256:1
      Mode:
        Replicated: {}
warnings:
  - 'services[0] (web): port 8080/tcp is published in host mode by web, so only 2 of 3 tasks can run.'
gone: []
after:
  new:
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
