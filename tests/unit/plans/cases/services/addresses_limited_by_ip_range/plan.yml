---
steps:
  - action: create
    description: 'create service a: meshwork-lab:1, 3 replicas, networks back, endpoint mode dnsrr'
    call: POST /services/create
    body:
      Name: a
      Labels:
        io.meshwork.swarm.owned: 'true'
      EndpointSpec:
        Mode: dnsrr
      TaskTemplate:
        ContainerSpec:
          Image: meshwork-lab:1@sha256:1
        Networks:
          - Target: back
      Mode:
        Replicated:
          Replicas: 3
  - action: create
    description: 'create service b: meshwork-lab:1, 2 replicas, networks back, endpoint mode dnsrr, constraints node.id == node1'
    call: POST /services/create
    body:
      Name: b
      Labels:
        io.meshwork.swarm.owned: 'true'
      EndpointSpec:
        Mode: dnsrr
      TaskTemplate:
        ContainerSpec:
          Image: meshwork-lab:1@sha256:1
        Networks:
          - Target: back
        Placement:
          Constraints:
            - node.id == node1
      Mode:
        Replicated:
          Replicas: 2
gone: []
after:
  a:
    mode: replicated
    replicas: 3
    image: meshwork-lab:1@sha256:1
    read_only: false
    stop_grace_period: 10s
    networks:
      - name: back
    endpoint_mode: dnsrr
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
  b:
    mode: replicated
    replicas: 2
    image: meshwork-lab:1@sha256:1
    read_only: false
    stop_grace_period: 10s
    networks:
      - name: back
    endpoint_mode: dnsrr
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
    placement:
      constraints:
        - node.id == node1
