---
hosts:
  from: three_managers_and_worker
  node4.membership:
    state: inactive
    role: ''
    node_id: ''
    node_addr: ''
    live_manager: false
    error: ''
    engine_version: 20.10.24+dfsg1
    listen_addr: ''
    data_path_addr: ''
nodes: [info_node1, info_node2_leader, info_node3, info_node4_moving_down]
