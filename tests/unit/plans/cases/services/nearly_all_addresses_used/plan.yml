---
steps:
  - action: create
    description: 'create service a: meshwork-lab:1, 2 replicas, networks back'
    call: POST /services/create
    body:
      Name: a
      Labels:
        io.meshwork.swarm.owned: 'true'
      EndpointSpec:
        Mode: vip
      TaskTemplate:
        ContainerSpec:
          Image: meshwork-lab:1@sha256:1
        Networks:
          - Target: back
      Mode:
        Replicated:
          Replicas: 2
gone: []
after:
  a:
    mode: replicated
    replicas: 2
    image: meshwork-lab:1@sha256:1
    read_only: false
    stop_grace_period: 10s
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
