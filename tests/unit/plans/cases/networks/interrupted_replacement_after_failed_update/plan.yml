---
steps:
  - action: update
    description: 'update service web: retry the paused update'
    call: POST /services/ml2pywqu6fcjqdect8be9dwz8/update
    impact: replaces 2 tasks, start-first
    awaits: updated:web
  - action: update
    description: 'update service web: disconnect from network back'
    call: POST /services/ml2pywqu6fcjqdect8be9dwz8/update
    impact: replaces 2 tasks, start-first
    awaits: updated:web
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
      Options: {}
      IPAM:
        Config:
          - Subnet: 10.20.1.0/24
            Gateway: 10.20.1.1
    awaits: allocated:back
  - action: update
    description: 'update service web: connect to network back'
    call: POST /services/ml2pywqu6fcjqdect8be9dwz8/update
    impact: replaces 2 tasks, start-first
    awaits: updated:web
  - action: update
    description: 'update service web: disconnect from network 0-parallel-to-back'
    call: POST /services/ml2pywqu6fcjqdect8be9dwz8/update
    impact: replaces 2 tasks, start-first
    awaits: updated:web
  - action: update
    description: 'update service web: restore its update_config'
    call: POST /services/ml2pywqu6fcjqdect8be9dwz8/update
  - action: remove
    description: remove overlay network 0-parallel-to-back 10.255.255.0/24 (gateway 10.255.255.1), MTU 1450
    call: DELETE /networks/y1auarm5eehl553ud3i6wk4gv
    awaits: gone:0-parallel-to-back
gone:
  - 0-parallel-to-back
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
    labels:
      a: b
