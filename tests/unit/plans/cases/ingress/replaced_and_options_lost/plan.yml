---
steps:
  - action: remove
    description: remove overlay network ingress 10.0.0.0/24 (gateway 10.0.0.1), encrypted, MTU 1324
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
    impact: 'the new network loses these options, unless you set them: encrypted true, mtu 1324'
    awaits: created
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
