---
hosts: three_managers_and_worker
nodes: [info_node1, info_node2_leader, info_node3, info_node4]
