---
moves:
  - host: node4
    node_id: id-4
    record: node4 worker active 0.0.0.0:2377 10.97.1.14 format_version=1
    labels:
      rack: r1
    old_ids:
      - id-4
    leaves: true
    joins: true
    exact: false
    addresses:
      advertise_addr: 10.97.2.14
      listen_addr: 0.0.0.0:2377
      data_path_addr: 10.97.1.14
    description: 'node4 (worker, active): advertise_addr from 10.97.0.14 to 10.97.2.14'
    impact: its tasks move to other nodes
    manager: node1
    remote_addr: 10.97.0.11:2377
    role: worker
    availability: active
summary:
  - '1. node4 (worker, active): advertise_addr from 10.97.0.14 to 10.97.2.14 (its tasks move to other nodes)'
