---
steps:
  - action: create
    description: create overlay network a 10.255.255.0/24
    call: POST /networks/create
    body:
      Name: a
      CheckDuplicate: true
      Driver: overlay
      Labels:
        io.meshwork.swarm.owned: 'true'
      Scope: swarm
      IPAM:
        Config:
          - Subnet: 10.255.255.0/24
gone: []
after:
  a:
    driver: overlay
    scope: swarm
    subnets:
      - subnet: 10.255.255.0/24
    attachable: false
    internal: false
    encrypted: false
    mtu: 1450
