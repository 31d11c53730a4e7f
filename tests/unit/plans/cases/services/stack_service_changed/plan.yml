---
steps:
  - action: update
    description: 'update service shop_web: replicas from 2 to 3, container_labels (team added), labels (tier from ''1'' to ''2''), networks
      (bridge added), publish from no ports to 8090->80/tcp (ingress)'
    call: POST /services/idshop_web/update
    query:
      version: 22
    body:
      Name: shop_web
      Labels:
        com.docker.stack.image: nginx:1.27
        com.docker.stack.namespace: shop
        tier: '2'
      TaskTemplate:
        ContainerSpec:
          Image: nginx:1.27@sha256:abababababababababababababababababababababababababababababababab
          Isolation: default
          Mounts:
            - Type: volume
              Source: data
              Target: /data
          Labels:
            com.docker.stack.namespace: shop
            team: web
        ForceUpdate: 1
        Runtime: container
        Networks:
          - Target: back
            Aliases:
              - web
          - Target: bridge
      Mode:
        Replicated:
          Replicas: 3
      EndpointSpec:
        Mode: vip
        Ports:
          - TargetPort: 80
            Protocol: tcp
            PublishMode: ingress
            PublishedPort: 8090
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
  shop_web:
    mode: replicated
    replicas: 3
    image: nginx:1.27@sha256:abababababababababababababababababababababababababababababababab
    container_labels:
      com.docker.stack.namespace: shop
      team: web
    read_only: false
    stop_grace_period: 10s
    mounts:
      - target: /data
        type: volume
        source: data
    labels:
      com.docker.stack.image: nginx:1.27
      com.docker.stack.namespace: shop
      tier: '2'
    networks:
      - name: back
        aliases:
          - web
      - name: bridge
    endpoint_mode: vip
    publish:
      - target_port: 80
        published_port: 8090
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
