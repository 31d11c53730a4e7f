---
steps:
  - action: create
    description: 'create service dns: coredns:1, 1 replica, ports 53->53/tcp (ingress) 53->53/udp (ingress)'
    call: POST /services/create
    body:
      Name: dns
      Labels:
        io.meshwork.swarm.owned: 'true'
      EndpointSpec:
        Mode: vip
        Ports:
          - TargetPort: 53
            Protocol: tcp
            PublishMode: ingress
            PublishedPort: 53
          - TargetPort: 53
            Protocol: udp
            PublishMode: ingress
            PublishedPort: 53
      TaskTemplate:
        ContainerSpec:
          Image: coredns:1
      Mode:
        Replicated: {}
warnings:
  - 'services[0] (dns): clients that already send to 53/udp miss the service until their conntrack entries are deleted. The playbooks
    and roles do so on their hosts. After a failed run, or on other nodes, run `conntrack -D -p udp --dport 53`.'
gone: []
after:
  dns:
    mode: replicated
    replicas: 1
    image: coredns:1
    read_only: false
    stop_grace_period: 10s
    endpoint_mode: vip
    publish:
      - target_port: 53
        published_port: 53
        protocol: tcp
        mode: ingress
      - target_port: 53
        published_port: 53
        protocol: udp
        mode: ingress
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
