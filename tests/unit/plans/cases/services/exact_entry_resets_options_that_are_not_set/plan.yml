---
steps:
  - action: update
    description: 'update service shop_web: mounts (/data removed), labels (meshwork.swarm.abandon added, tier removed), update_config.parallelism
      from 2 to 1, update_config.delay from ''5s'' to ''0s'', update_config.failure_action from ''rollback'' to ''pause'''
    call: POST /services/idshop_web/update
    query:
      version: 22
    body:
      Name: shop_web
      Labels:
        com.docker.stack.image: nginx:1.27
        com.docker.stack.namespace: shop
        meshwork.swarm.abandon: data
      EndpointSpec:
        Mode: vip
      TaskTemplate:
        ContainerSpec:
          Privileges: {}
          Image: nginx:1.27@sha256:abababababababababababababababababababababababababababababababab
          Labels:
            com.docker.stack.namespace: shop
        Resources: {}
        Placement: {}
        Networks:
          - Target: back
            Aliases:
              - web
        ForceUpdate: 0
      Mode:
        Replicated:
          Replicas: 2
    impact: replaces 2 tasks
gone: []
after:
  shop_web:
    mode: replicated
    replicas: 2
    image: nginx:1.27@sha256:abababababababababababababababababababababababababababababababab
    container_labels:
      com.docker.stack.namespace: shop
    read_only: false
    stop_grace_period: 10s
    labels:
      com.docker.stack.image: nginx:1.27
      com.docker.stack.namespace: shop
      meshwork.swarm.abandon: data
    networks:
      - name: back
        aliases:
          - web
    endpoint_mode: vip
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
