---
hosts: manager_and_worker
nodes: [info_node1_leader, info_node2_worker]
