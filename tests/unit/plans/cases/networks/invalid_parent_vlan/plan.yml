---
problems:
  - 'networks[0] (wire-config): parent interface eth1.5000 does not exist on this host. Use eth0, eth1, or a VLAN interface such as
    eth1.10, which Docker creates.'
