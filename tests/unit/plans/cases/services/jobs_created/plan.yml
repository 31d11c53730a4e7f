---
steps:
  - action: create
    description: 'create service once: nginx:1.27, job with 5 completions'
    call: POST /services/create
    body:
      Name: once
      Labels:
        io.meshwork.swarm.owned: 'true'
      EndpointSpec:
        Mode: vip
      TaskTemplate:
        ContainerSpec:
          Image: nginx:1.27@sha256:1
          Healthcheck:
            Test:
              - NONE
      Mode:
        ReplicatedJob:
          TotalCompletions: 5
          MaxConcurrent: 2
  - action: create
    description: 'create service everywhere: nginx:1.27, one job task per node'
    call: POST /services/create
    body:
      Name: everywhere
      Labels:
        io.meshwork.swarm.owned: 'true'
      EndpointSpec:
        Mode: vip
      TaskTemplate:
        ContainerSpec:
          Image: nginx:1.27@sha256:1
          Healthcheck:
            Test:
              - NONE
      Mode:
        GlobalJob: {}
gone: []
after:
  once:
    mode: replicated-job
    total_completions: 5
    max_concurrent: 2
    image: nginx:1.27@sha256:1
    read_only: false
    stop_grace_period: 10s
    healthcheck:
      disable: true
    endpoint_mode: vip
    restart_policy:
      condition: any
      delay: 5s
  everywhere:
    mode: global-job
    image: nginx:1.27@sha256:1
    read_only: false
    stop_grace_period: 10s
    healthcheck:
      disable: true
    endpoint_mode: vip
    restart_policy:
      condition: any
      delay: 5s
