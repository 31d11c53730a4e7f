---
steps:
  - action: create
    description: 'create service dns: coredns:1, 1 replica, ports 53->53/tcp (ingress) 53->53/udp (ingress)'
    call: POST /services/create
    body:
      Name: dns
      Labels:
        io.meshwork.swarm.owned: 'true'
      EndpointSpec:
        Mode: vip
        Ports:
          - TargetPort: 53
            Protocol: tcp
            PublishMode: ingress
            PublishedPort: 53
          - TargetPort: 53
            Protocol: udp
            PublishMode: ingress
            PublishedPort: 53
      TaskTemplate:
        ContainerSpec:
          Image: coredns:1@sha256:1
      Mode:
        Replicated: {}
gone: []
after:
  dns:
    mode: replicated
    replicas: 1
    image: coredns:1@sha256:1
    read_only: false
    stop_grace_period: 10s
    endpoint_mode: vip
    publish:
      - target_port: 53
        published_port: 53
        protocol: tcp
        mode: ingress
      - target_port: 53
        published_port: 53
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
