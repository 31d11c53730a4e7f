---
steps:
  - action: create
    description: create overlay network 0-parallel-to-back 10.255.255.0/24, MTU 1450
    call: POST /networks/create
    body:
      Name: 0-parallel-to-back
      CheckDuplicate: true
      Driver: overlay
      Internal: false
      Options: {}
      IPAM:
        Config:
          - Subnet: 10.255.255.0/24
      Labels:
        io.meshwork.swarm.owned: 'true'
        io.meshwork.swarm.journal.parallel-to: back
        io.meshwork.swarm.journal.successor: '{"Attachable": true, "CheckDuplicate": true, "Driver": "overlay", "IPAM": {"Config": [{"Gateway":
          "10.20.1.254", "IPRange": "10.20.1.128/25", "Subnet": "10.20.1.0/24"}]}, "Labels": {"a": "b", "io.meshwork.swarm.owned": "true"},
          "Name": "back", "Options": {}, "Scope": "swarm", "format_version": 1}'
    impact: '8 rolling updates follow, 4 for each service: web (2 tasks), api (3 tasks)'
    awaits: allocated:0-parallel-to-back
  - action: update
    description: 'update service web: connect to network 0-parallel-to-back'
    call: POST /services/ml2pywqu6fcjqdect8be9dwz8/update
    impact: replaces 2 tasks, start-first
    awaits: updated:web
  - action: update
    description: 'update service api: connect to network 0-parallel-to-back'
    call: POST /services/al2pywqu6fcjqdect8be9dwz8/update
    impact: replaces 3 tasks, start-first
    awaits: updated:api
  - action: update
    description: 'update service web: disconnect from network back'
    call: POST /services/ml2pywqu6fcjqdect8be9dwz8/update
    impact: replaces 2 tasks, start-first
    awaits: updated:web
  - action: update
    description: 'update service api: disconnect from network back'
    call: POST /services/al2pywqu6fcjqdect8be9dwz8/update
    impact: replaces 3 tasks, start-first
    awaits: updated:api
  - action: remove
    description: remove overlay network back 10.20.1.0/24 (gateway 10.20.1.254, range 10.20.1.128/25), encrypted, attachable, MTU 1424
    call: DELETE /networks/z6auarm5eehl553ud3i6wk4gv
    awaits: gone:z6auarm5eehl553ud3i6wk4gv
  - action: create
    description: create overlay network back 10.20.1.0/24 (gateway 10.20.1.254, range 10.20.1.128/25), attachable, MTU 1450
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
            Gateway: 10.20.1.254
            IPRange: 10.20.1.128/25
    awaits: allocated:back
  - action: update
    description: 'update service web: connect to network back'
    call: POST /services/ml2pywqu6fcjqdect8be9dwz8/update
    impact: replaces 2 tasks, start-first
    awaits: updated:web
  - action: update
    description: 'update service api: connect to network back, with the addresses of the other services in its hosts file'
    call: POST /services/al2pywqu6fcjqdect8be9dwz8/update
    impact: replaces 3 tasks, start-first
    awaits: updated:api
  - action: update
    description: 'update service web: disconnect from network 0-parallel-to-back'
    call: POST /services/ml2pywqu6fcjqdect8be9dwz8/update
    impact: replaces 2 tasks, start-first
    awaits: updated:web
  - action: update
    description: 'update service api: disconnect from network 0-parallel-to-back'
    call: POST /services/al2pywqu6fcjqdect8be9dwz8/update
    impact: replaces 3 tasks, start-first
    awaits: updated:api
  - action: update
    description: 'update service web: restore its update_config'
    call: POST /services/ml2pywqu6fcjqdect8be9dwz8/update
  - action: remove
    description: remove overlay network 0-parallel-to-back 10.255.255.0/24, MTU 1450
    call: DELETE /networks/0-parallel-to-back
    awaits: gone:0-parallel-to-back
gone: []
after:
  back:
    driver: overlay
    scope: swarm
    subnets:
      - subnet: 10.20.1.0/24
        gateway: 10.20.1.254
        ip_range: 10.20.1.128/25
    attachable: true
    internal: false
    encrypted: false
    mtu: 1450
    labels:
      a: b
