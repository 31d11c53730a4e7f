---
steps:
  - action: update
    description: 'update service web: publish from any->80/tcp (ingress) to any->80/tcp (ingress) 443->443/tcp (ingress)'
    call: POST /services/idweb/update
    query:
      version: 22
    body:
      Name: web
      Labels:
        io.meshwork.swarm.owned: 'true'
        tier: '1'
      TaskTemplate:
        ContainerSpec:
          Image: nginx:1.27@sha256:abababababababababababababababababababababababababababababababab
          Isolation: default
          Mounts:
            - Type: volume
              Source: data
              Target: /data
        ForceUpdate: 1
        Runtime: container
        Networks: []
      Mode:
        Replicated:
          Replicas: 2
      EndpointSpec:
        Mode: vip
        Ports:
          - TargetPort: 443
            Protocol: tcp
            PublishMode: ingress
            PublishedPort: 443
          - TargetPort: 80
            Protocol: tcp
            PublishMode: ingress
            PublishedPort: 30004
      UpdateConfig:
        Parallelism: 2
        Delay: 5000000000
        FailureAction: rollback
        Monitor: 5000000000
        MaxFailureRatio: 0
        Order: stop-first
    impact: replaces 2 tasks
gone: []
after:
  web:
    mode: replicated
    replicas: 2
    image: nginx:1.27@sha256:abababababababababababababababababababababababababababababababab
    read_only: false
    stop_grace_period: 10s
    mounts:
      - target: /data
        type: volume
        source: data
    labels:
      tier: '1'
    endpoint_mode: vip
    publish:
      - target_port: 80
        protocol: tcp
        mode: ingress
      - target_port: 443
        published_port: 443
        protocol: tcp
        mode: ingress
    update_config:
      parallelism: 2
      delay: 5s
      failure_action: rollback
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
