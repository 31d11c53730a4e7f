---
steps:
  - action: remove
    description: remove overlay network ingress 10.0.0.0/24 (gateway 10.0.0.1), MTU 1450
    call: DELETE /networks/paailnchznr51m9npgk6ts08h
    awaits: gone:paailnchznr51m9npgk6ts08h
  - action: create
    description: create overlay network ingress 10.44.0.0/24
    call: POST /networks/create
    body:
      Name: ingress
      CheckDuplicate: true
      Driver: overlay
      Labels:
        io.meshwork.swarm.owned: 'true'
      Ingress: true
      IPAM:
        Config:
          - Subnet: 10.44.0.0/24
    impact: Docker can choose another published port for service agent
    awaits: created
  - action: update
    description: 'update node node1: add and remove a label, so that Docker sets up the ingress network there'
    call: POST /nodes/node1xxxxxxxxxxxxxxxxxxxx/update
  - action: update
    description: 'update node node2: add and remove a label, so that Docker sets up the ingress network there'
    call: POST /nodes/node2xxxxxxxxxxxxxxxxxxxx/update
  - action: update
    description: 'update node node3: add and remove a label, so that Docker sets up the ingress network there'
    call: POST /nodes/node3xxxxxxxxxxxxxxxxxxxx/update
  - action: publish
    description: 'update service agent: publish any->53/udp again'
    call: POST /services/agentxxxxxxxxxxxxxxxxxxxx/update
    impact: replaces 3 tasks
  - action: publish
    description: 'update service web: publish 8080->80/tcp again'
    call: POST /services/ml2pywqu6fcjqdect8be9dwz8/update
    impact: replaces 2 tasks
gone: []
after:
  ingress:
    driver: overlay
    scope: swarm
    subnets:
      - subnet: 10.44.0.0/24
    attachable: false
    internal: false
    encrypted: false
    mtu: 1450
  service agent:
    publish:
      - target_port: 53
        protocol: udp
        mode: ingress
  service web:
    publish:
      - target_port: 80
        published_port: 8080
        protocol: tcp
        mode: ingress
