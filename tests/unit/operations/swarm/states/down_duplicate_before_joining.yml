---
hosts:
  node3:
    info/membership/state: inactive
    info/membership/node_id: ''
    info/membership/node_addr: ''
    info/membership/managers: []
    info/host/certificate: null
    info/host/address_here: null
nodes:
  node3:
    id: ''
more_nodes:
  - id: old3
    hostname: node3
    role: manager
    address: 10.97.0.13
    state: down
    reachability: unreachable
warnings:
  - 'node3: the old node old3 of this host stays in the list of nodes and still counts for the majority of the managers. Remove the
    old node with the playbook remove_node (removal_node=old3).'
