---
hosts:
  from: three_managers_and_worker
  node5:
    membership:
      state: inactive
      role: ''
      node_id: ''
      node_addr: ''
      live_manager: false
      error: ''
      engine_version: 20.10.24+dfsg1
      listen_addr: ''
      data_path_addr: ''
    interfaces: {lo: [127.0.0.1, '::1'], eth0: [10.97.0.15, 'fd97::5', 'fe80::5'], eth1: [10.97.1.15, 'fe80::1:5']}
nodes: [info_node1, info_node2_leader, info_node3, info_node4]
