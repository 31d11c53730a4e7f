---
/info: not_in_swarm
interfaces: eth0_and_eth1
/networks: []
