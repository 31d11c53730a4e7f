---
steps:
  - action: create
    description: create macvlan network wire from config-only network wire-config
    call: POST /networks/create
    body:
      Name: wire
      CheckDuplicate: true
      Driver: macvlan
      ConfigFrom:
        Network: wire-config
      Scope: swarm
warnings:
  - 'networks[0] (wire): there is no config-only network wire-config on this manager. Since Engine 28.0.1, the manager needs it to create
    the network, also if it is drained. Nodes without it reject the tasks.'
gone: []
after:
  wire:
    driver: macvlan
    config_from: wire-config
    scope: swarm
    attachable: false
    internal: false
    encrypted: false
