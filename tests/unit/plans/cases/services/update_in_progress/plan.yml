---
steps:
  - action: wait
    description: wait until the current update of service web has ended or makes no progress
    call: wait until the update of service web has ended
    awaits: updated:web
  - action: update
    description: 'update service web: replicas from 2 to 4'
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
          Image: nginx:1.27@sha256:abababababababababababababababababababababababababababababababab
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
          Replicas: 4
      EndpointSpec:
        Mode: vip
        Ports:
          - Protocol: tcp
            TargetPort: 80
            PublishedPort: 8080
            PublishMode: ingress
      UpdateConfig:
        Parallelism: 2
        Delay: 5000000000
        FailureAction: rollback
        Monitor: 5000000000
        MaxFailureRatio: 0
        Order: stop-first
gone: []
after:
  web:
    mode: replicated
    replicas: 4
    image: nginx:1.27@sha256:abababababababababababababababababababababababababababababababab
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
