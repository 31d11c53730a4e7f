---
/info: not_in_swarm
interfaces: {from: eth0_and_eth1, eth2: ['fd97::b', 'fe80::97:ff:fe00:1']}
/networks: []
