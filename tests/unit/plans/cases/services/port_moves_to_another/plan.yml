---
steps:
  - action: update
    description: 'update service web: publish from 8080->80/tcp (ingress) to no ports'
    call: POST /services/ml2pywqu6fcjqdect8be9dwz8/update
    query:
      version: 22
    body:
      Name: web
      Labels: {}
      TaskTemplate:
        ContainerSpec:
          Image: meshwork-lab:1
          Isolation: default
        Networks:
          - Target: back
            Aliases:
              - www
        ForceUpdate: 1
        Runtime: container
      Mode:
        Replicated:
          Replicas: 2
      EndpointSpec:
        Mode: vip
        Ports: []
    impact: replaces 2 tasks
  - action: create
    description: 'create service next: nginx:1.27, 1 replica, ports 8080->80/tcp (ingress)'
    call: POST /services/create
    body:
      Name: next
      Labels:
        io.meshwork.swarm.owned: 'true'
      EndpointSpec:
        Mode: vip
        Ports:
          - TargetPort: 80
            Protocol: tcp
            PublishMode: ingress
            PublishedPort: 8080
      TaskTemplate:
        ContainerSpec:
          Image: nginx:1.27@sha256:1
      Mode:
        Replicated: {}
gone: []
after:
  web:
    mode: replicated
    replicas: 2
    image: meshwork-lab:1
    read_only: false
    stop_grace_period: 10s
    networks:
      - name: back
        aliases:
          - www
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
  next:
    mode: replicated
    replicas: 1
    image: nginx:1.27@sha256:1
    read_only: false
    stop_grace_period: 10s
    endpoint_mode: vip
    publish:
      - target_port: 80
        published_port: 8080
        protocol: tcp
        mode: ingress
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
