---
steps:
  - action: update
    description: 'update service shop_web: image from ''nginx:1.27'' to ''httpd:2'''
    call: POST /services/idshop_web/update
    query:
      version: 22
    body:
      Name: shop_web
      Labels:
        com.docker.stack.image: nginx:1.27
        com.docker.stack.namespace: shop
        tier: '1'
      TaskTemplate:
        ContainerSpec:
          Image: httpd:2@sha256:1
          Isolation: default
          Mounts:
            - Type: volume
              Source: data
              Target: /data
          Labels:
            com.docker.stack.namespace: shop
        ForceUpdate: 0
        Runtime: container
        Networks:
          - Target: back
            Aliases:
              - web
      Mode:
        Replicated:
          Replicas: 2
      EndpointSpec:
        Mode: vip
        Ports: []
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
    replicas: 2
    image: httpd:2@sha256:1
    container_labels:
      com.docker.stack.namespace: shop
    read_only: false
    stop_grace_period: 10s
    mounts:
      - target: /data
        type: volume
        source: data
    labels:
      com.docker.stack.image: nginx:1.27
      com.docker.stack.namespace: shop
      tier: '1'
    networks:
      - name: back
        aliases:
          - web
    endpoint_mode: vip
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
