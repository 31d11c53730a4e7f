---
hosts: {from: three_managers_and_worker, node4.membership.node_id: id-4b, node4.membership.data_path_addr: 10.97.1.14}
nodes:
  - info_node1
  - info_node2_leader
  - info_node3
  - info_node4_moving_down
  - {from: info_node4_moving, id: id-4b, labels: {}}
