---
steps:
  - action: disconnect
    description: 'disconnect container postgres from network front and connect it again: aliases is db, not sql'
    call: POST /networks/front/disconnect
    body:
      Container: 377f6d0da787cf0ddaf5d04c699af7801660719bb81382e7f1d8457f12172578
    impact: connections over this network are interrupted
  - action: connect
    description: connect container postgres to network front (aliases sql; address 10.20.1.3)
    call: POST /networks/front/connect
    body:
      Container: 377f6d0da787cf0ddaf5d04c699af7801660719bb81382e7f1d8457f12172578
      EndpointConfig:
        Aliases:
          - sql
        IPAMConfig:
          IPv4Address: 10.20.1.3
gone: []
after:
  postgres on front:
    aliases:
      - sql
    ipv4_address: 10.20.1.3
