---
steps:
  - action: update
    description: 'update service web: image from ''nginx:1.27'' to ''nginx:1.28'', update_config.delay from ''5s'' to ''10s'''
    call: POST /services/ml2pywqu6fcjqdect8be9dwz8/update
    query:
      version: 22
    body:
      Name: web
      Labels:
        io.meshwork.swarm.owned: 'true'
        tier: '1'
      TaskTemplate:
        ContainerSpec:
          Image: nginx:1.28@sha256:1
          Isolation: default
          Mounts:
            - Type: volume
              Source: data
              Target: /data
        Networks:
          - Target: back
            Aliases:
              - www
        ForceUpdate: 0
        Runtime: container
      Mode:
        Replicated:
          Replicas: 2
      EndpointSpec:
        Mode: vip
        Ports:
          - Protocol: tcp
            TargetPort: 80
            PublishedPort: 8080
            PublishMode: ingress
      UpdateConfig:
        Parallelism: 2
        FailureAction: rollback
        Delay: 10000000000
        Monitor: 5000000000
        MaxFailureRatio: 0
        Order: stop-first
    impact: replaces 2 tasks
gone: []
after:
  web:
    mode: replicated
    replicas: 2
    image: nginx:1.28@sha256:1
    read_only: false
    stop_grace_period: 10s
    mounts:
      - target: /data
        type: volume
        source: data
    labels:
      tier: '1'
    networks:
      - name: back
        aliases:
          - www
    endpoint_mode: vip
    publish:
      - target_port: 80
        published_port: 8080
        protocol: tcp
        mode: ingress
    update_config:
      parallelism: 2
      delay: 10s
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
