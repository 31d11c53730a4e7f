---
hosts:
  from: three_managers_and_worker
  node4.membership.data_path_addr: 10.97.1.14
  node4.interfaces.eth1: [10.97.1.14]
  node4.interfaces.eth2: [10.97.2.14]
nodes: [info_node1, info_node2_leader, info_node3, info_node4]
