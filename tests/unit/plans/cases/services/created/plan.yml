---
steps:
  - action: create
    description: 'create service web: nginx:1.27, 3 replicas, networks back, ports 8080->80/tcp (ingress)'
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
            PublishMode: ingress
            PublishedPort: 8080
      TaskTemplate:
        ContainerSpec:
          Image: nginx:1.27@sha256:1
          Env:
            - A=1
            - B
        Networks:
          - Target: back
            Aliases:
              - www
        Resources:
          Limits:
            NanoCPUs: 500000000
            MemoryBytes: 536870912
      Mode:
        Replicated:
          Replicas: 3
      UpdateConfig:
        Parallelism: 1
        FailureAction: pause
        Delay: 0
        Monitor: 5000000000
        MaxFailureRatio: 0
        Order: start-first
  - action: create
    description: 'create service agent: node-exporter:1, one task per node, ports 9100->9100/tcp (host)'
    call: POST /services/create
    body:
      Name: agent
      Labels:
        io.meshwork.swarm.owned: 'true'
      EndpointSpec:
        Mode: vip
        Ports:
          - TargetPort: 9100
            Protocol: tcp
            PublishMode: host
            PublishedPort: 9100
      TaskTemplate:
        ContainerSpec:
          Image: node-exporter:1@sha256:1
      Mode:
        Global: {}
gone: []
after:
  web:
    mode: replicated
    replicas: 3
    image: nginx:1.27@sha256:1
    env:
      A: '1'
      B: null
    read_only: false
    stop_grace_period: 10s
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
    limits:
      cpus: '0.5'
      memory: 512M
  agent:
    mode: global
    image: node-exporter:1@sha256:1
    read_only: false
    stop_grace_period: 10s
    endpoint_mode: vip
    publish:
      - target_port: 9100
        published_port: 9100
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
