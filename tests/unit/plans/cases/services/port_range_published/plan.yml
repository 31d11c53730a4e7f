---
steps:
  - action: create
    description: 'create service web: nginx:1.27, 1 replica, ports 5300->53/udp (ingress) 5301->53/udp (ingress) 9000->8000/udp (ingress)
      9001->8001/udp (ingress) 9002->8002/udp (ingress)'
    call: POST /services/create
    body:
      Name: web
      Labels:
        io.meshwork.swarm.owned: 'true'
      EndpointSpec:
        Mode: vip
        Ports:
          - TargetPort: 53
            Protocol: udp
            PublishMode: ingress
            PublishedPort: 5300
          - TargetPort: 53
            Protocol: udp
            PublishMode: ingress
            PublishedPort: 5301
          - TargetPort: 8000
            Protocol: udp
            PublishMode: ingress
            PublishedPort: 9000
          - TargetPort: 8001
            Protocol: udp
            PublishMode: ingress
            PublishedPort: 9001
          - TargetPort: 8002
            Protocol: udp
            PublishMode: ingress
            PublishedPort: 9002
      TaskTemplate:
        ContainerSpec:
          Image: nginx:1.27@sha256:1
      Mode:
        Replicated: {}
gone: []
after:
  web:
    mode: replicated
    replicas: 1
    image: nginx:1.27@sha256:1
    read_only: false
    stop_grace_period: 10s
    endpoint_mode: vip
    publish:
      - target_port: 53
        published_port: 5300
        protocol: udp
        mode: ingress
      - target_port: 53
        published_port: 5301
        protocol: udp
        mode: ingress
      - target_port: 8000
        published_port: 9000
        protocol: udp
        mode: ingress
      - target_port: 8001
        published_port: 9001
        protocol: udp
        mode: ingress
      - target_port: 8002
        published_port: 9002
        protocol: udp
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
