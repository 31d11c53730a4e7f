---
moves:
  - host: node2
    node_id: id-2
    record: node2 worker active 0.0.0.0:2377 - format_version=1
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
    description: 'node2 (worker, active): data_path_addr from 10.97.0.12 to 10.97.1.12'
    impact: its tasks move to other nodes
    manager: node1
    remote_addr: 10.97.0.11:2377
    role: worker
    availability: active
summary:
  - '1. node2 (worker, active): data_path_addr from 10.97.0.12 to 10.97.1.12 (its tasks move to other nodes)'
