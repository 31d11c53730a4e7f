---
moves:
  - host: node4
    node_id: id-4
    record: node4 worker active 10.97.0.14:2378 10.97.1.14 format_version=1
    labels:
      rack: r1
    old_ids: []
    leaves: false
    joins: false
    exact: true
    addresses:
      advertise_addr: 10.97.0.14
      listen_addr: 10.97.0.14:2378
      data_path_addr: 10.97.0.14
    description: 'node4 (worker, active): restore the role, availability and labels (continues an interrupted run)'
    impact: ''
    manager: node1
    remote_addr: 10.97.0.11:2377
    role: worker
    availability: active
summary:
  - '1. node4 (worker, active): restore the role, availability and labels (continues an interrupted run)'
