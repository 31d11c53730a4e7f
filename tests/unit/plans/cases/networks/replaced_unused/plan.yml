---
steps:
  - action: remove
    description: remove overlay network back 10.20.1.0/24 (gateway 10.20.1.1), encrypted, attachable, MTU 1424
    call: DELETE /networks/z6auarm5eehl553ud3i6wk4gv
    awaits: gone:z6auarm5eehl553ud3i6wk4gv
  - action: create
    description: create overlay network back 10.20.1.0/24 (gateway 10.20.1.1), attachable, MTU 1450
    call: POST /networks/create
    body:
      Name: back
      CheckDuplicate: true
      Driver: overlay
      Labels:
        a: b
        io.meshwork.swarm.owned: 'true'
      Scope: swarm
      Attachable: true
      Options:
        com.docker.network.driver.overlay.vxlanid_list: '4097'
      IPAM:
        Config:
          - Subnet: 10.20.1.0/24
            Gateway: 10.20.1.1
    awaits: allocated:back
gone: []
after:
  back:
    driver: overlay
    scope: swarm
    subnets:
      - subnet: 10.20.1.0/24
        gateway: 10.20.1.1
    attachable: true
    internal: false
    encrypted: false
    mtu: 1450
    vnis:
      - 4097
    labels:
      a: b
