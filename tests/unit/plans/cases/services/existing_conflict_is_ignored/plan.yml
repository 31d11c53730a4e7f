---
steps:
  - action: update
    description: 'update service web: labels (team added, tier removed)'
    call: POST /services/idweb/update
    query:
      version: 22
    body:
      Name: web
      Labels:
        team: blue
        io.meshwork.swarm.owned: 'true'
      TaskTemplate:
        ContainerSpec:
          Image: nginx:1.27@sha256:abababababababababababababababababababababababababababababababab
          Isolation: default
          Mounts:
            - Type: volume
              Source: data
              Target: /data
        ForceUpdate: 0
        Runtime: container
        Networks: []
      Mode:
        Replicated:
          Replicas: 2
      EndpointSpec:
        Mode: vip
        Ports:
          - Protocol: tcp
            TargetPort: 80
            PublishedPort: 8080
            PublishMode: host
      UpdateConfig:
        Parallelism: 1
        FailureAction: pause
        Monitor: 5000000000
        MaxFailureRatio: 0
        Order: start-first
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
      team: blue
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
      order: start-first
    rollback_config:
      parallelism: 1
      failure_action: pause
      monitor: 5s
      order: stop-first
    restart_policy:
      condition: any
      delay: 5s
