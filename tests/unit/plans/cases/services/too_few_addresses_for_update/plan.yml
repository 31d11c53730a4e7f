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
      UpdateConfig:
        Parallelism: 1
        FailureAction: pause
        Delay: 0
        Monitor: 5000000000
        MaxFailureRatio: 0
        Order: start-first
warnings:
  - 'network back: it has 6 addresses, and its services (a) need 6 and 1 more during updates, so updates can stop halfway. Set `update_config.order:
    stop-first`, or use a larger network.'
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
      order: start-first
    rollback_config:
      parallelism: 1
      failure_action: pause
      monitor: 5s
      order: stop-first
    restart_policy:
      condition: any
      delay: 5s
