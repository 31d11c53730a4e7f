---
problems:
  - 'networks[0] (wire-config): parent interface eth7 does not exist on this host. Use eth0, eth1, or a VLAN interface such as eth1.10,
    which Docker creates.'
