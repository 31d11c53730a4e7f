---
steps:
  - action: disconnect
    description: 'disconnect container postgres from network front and connect it again: aliases is db, not sql'
    call: POST /networks/front/disconnect
    body:
      Container: 377f6d0da787cf0ddaf5d04c699af7801660719bb81382e7f1d8457f12172578
    impact: connections over this network are interrupted
  - action: connect
    description: connect container postgres to network front (aliases sql)
    call: POST /networks/front/connect
    body:
      Container: 377f6d0da787cf0ddaf5d04c699af7801660719bb81382e7f1d8457f12172578
      EndpointConfig:
        Aliases:
          - sql
        DriverOpts:
          com.docker.network.endpoint.ifname: data0
        GwPriority: 5
        IPAMConfig:
          IPv6Address: fd00:20::3
gone: []
after:
  postgres on front:
    aliases:
      - sql
