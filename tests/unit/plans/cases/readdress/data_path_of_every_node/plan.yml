---
moves:
  - host: node4
    node_id: id-4
    record: node4 worker active 0.0.0.0:2377 - format_version=1
    labels:
      rack: r1
    old_ids:
      - id-4
    leaves: true
    joins: true
    exact: false
    addresses:
      advertise_addr: 10.97.0.14
      listen_addr: 0.0.0.0:2377
      data_path_addr: 10.97.1.14
    description: 'node4 (worker, active): data_path_addr from 10.97.0.14 to 10.97.1.14'
    impact: its tasks move to other nodes
    manager: node1
    remote_addr: 10.97.0.11:2377
    role: worker
    availability: active
  - host: node1
    node_id: id-1
    record: node1 manager active 0.0.0.0:2377 - format_version=1
    labels: {}
    old_ids:
      - id-1
    leaves: true
    joins: true
    exact: false
    addresses:
      advertise_addr: 10.97.0.11
      listen_addr: 0.0.0.0:2377
      data_path_addr: 10.97.1.11
    description: 'node1 (manager, active): data_path_addr from 10.97.0.11 to 10.97.1.11'
    impact: its tasks move to other nodes; meanwhile, it is not a manager
    manager: node2
    remote_addr: 10.97.0.12:2377
    role: manager
    availability: active
  - host: node3
    node_id: id-3
    record: node3 manager active 0.0.0.0:2377 - format_version=1
    labels: {}
    old_ids:
      - id-3
    leaves: true
    joins: true
    exact: false
    addresses:
      advertise_addr: 10.97.0.13
      listen_addr: 0.0.0.0:2377
      data_path_addr: 10.97.1.13
    description: 'node3 (manager, active): data_path_addr from 10.97.0.13 to 10.97.1.13'
    impact: its tasks move to other nodes; meanwhile, it is not a manager
    manager: node1
    remote_addr: 10.97.0.11:2377
    role: manager
    availability: active
  - host: node2
    node_id: id-2
    record: node2 manager active 0.0.0.0:2377 - format_version=1
    labels: {}
    old_ids:
      - id-2
    leaves: true
    joins: true
    exact: false
    addresses:
      advertise_addr: 10.97.0.12
      listen_addr: 0.0.0.0:2377
      data_path_addr: 10.97.1.12
    description: 'node2 (manager, active): data_path_addr from 10.97.0.12 to 10.97.1.12'
    impact: its tasks move to other nodes; meanwhile, it is not a manager
    manager: node1
    remote_addr: 10.97.0.11:2377
    role: manager
    availability: active
summary:
  - '1. node4 (worker, active): data_path_addr from 10.97.0.14 to 10.97.1.14 (its tasks move to other nodes)'
  - '2. node1 (manager, active): data_path_addr from 10.97.0.11 to 10.97.1.11 (its tasks move to other nodes; meanwhile, it is not a
    manager)'
  - '3. node3 (manager, active): data_path_addr from 10.97.0.13 to 10.97.1.13 (its tasks move to other nodes; meanwhile, it is not a
    manager)'
  - '4. node2 (manager, active): data_path_addr from 10.97.0.12 to 10.97.1.12 (its tasks move to other nodes; meanwhile, it is not a
    manager)'
