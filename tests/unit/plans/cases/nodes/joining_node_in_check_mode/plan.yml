---
check_mode: true
steps:
  - action: update
    description: 'update node node4 (joins in this run): labels (zone added)'
    call: POST /nodes/node4 (joins in this run)/update
    query:
      version: 0
    body:
      Role: worker
      Availability: active
      Labels:
        zone: b
gone: []
after:
  node4 (joins in this run):
    role: worker
    availability: active
    labels:
      zone: b
