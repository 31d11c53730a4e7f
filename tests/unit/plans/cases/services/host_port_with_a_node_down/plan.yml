---
steps:
  - action: create
    description: 'create service web: nginx:1.27, 2 replicas, ports 8080->80/tcp (host)'
    call: POST /services/create
    body:
      Name: web
      Labels:
        io.meshwork.swarm.owned: 'true'
      EndpointSpec:
        Mode: vip
        Ports:
          - TargetPort: 80
            Protocol: tcp
            PublishMode: host
            PublishedPort: 8080
      TaskTemplate:
        ContainerSpec:
          Image: nginx:1.27@sha256:1
      Mode:
        Replicated:
          Replicas: 2
warnings:
  - 'services[0] (web): port 8080/tcp is published in host mode by web, so only 1 of 2 tasks can run now. The other tasks wait until
    more nodes are ready and active.'
gone: []
after:
  web:
    mode: replicated
    replicas: 2
    image: nginx:1.27@sha256:1
    read_only: false
    stop_grace_period: 10s
    endpoint_mode: vip
    publish:
      - target_port: 80
        published_port: 8080
        protocol: tcp
        mode: host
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
