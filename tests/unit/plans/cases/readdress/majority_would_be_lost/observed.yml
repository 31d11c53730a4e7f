---
hosts: two_managers_and_worker
nodes: [info_node1, info_node2_leader, {from: info_node3, state: down, reachability: unreachable}, info_node4]
