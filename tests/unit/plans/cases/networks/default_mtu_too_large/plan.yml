---
steps:
  - action: create
    description: create overlay network a 10.40.0.0/24, MTU 1370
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
          - Subnet: 10.40.0.0/24
      Options:
        com.docker.network.driver.mtu: '1420'
  - action: create
    description: create overlay network b 10.41.0.0/24, MTU 1370
    call: POST /networks/create
    body:
      Name: b
      CheckDuplicate: true
      Driver: overlay
      Labels:
        io.meshwork.swarm.owned: 'true'
      Scope: swarm
      IPAM:
        Config:
          - Subnet: 10.41.0.0/24
      Options:
        com.docker.network.driver.mtu: '1420'
warnings:
  - 'network ingress: large packets are fragmented or lost: packets between the nodes have up to 1500 bytes, but the MTU of wg0 on node2
    is 1420. Recreate the network with `mtu: 1370`: set it in swarm_ingress, and run `site -e ingress_replace=in_use`.'
faults:
  - 'network back: large packets are fragmented or lost: packets between the nodes have up to 1500 bytes, but the MTU of wg0 on node2
    is 1420. Recreate the network with `mtu: 1344`.'
gone: []
after:
  a:
    driver: overlay
    scope: swarm
    subnets:
      - subnet: 10.40.0.0/24
    attachable: false
    internal: false
    encrypted: false
    mtu: 1370
  b:
    driver: overlay
    scope: swarm
    subnets:
      - subnet: 10.41.0.0/24
    attachable: false
    internal: false
    encrypted: false
    mtu: 1370
