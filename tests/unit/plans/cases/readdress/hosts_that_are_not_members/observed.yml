---
hosts:
  from: three_managers_and_worker
  node3.membership.node_id: elsewhere
  node4.membership.state: pending
  node4.membership.error: context deadline exceeded
nodes: [info_node1, info_node2_leader, info_node3, info_node4]
