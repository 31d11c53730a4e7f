---
steps:
  - action: update
    description: 'update node node1: labels (rack added, zone from ''b'' to ''a'')'
    call: POST /nodes/w6tr3fmbb2z1gp6wq4ygti0eh/update
    query:
      version: 11
    body:
      Labels:
        disk: ssd
        zone: a
        rack: '7'
      Role: manager
      Availability: active
gone: []
after:
  node1:
    role: manager
    availability: active
    labels:
      disk: ssd
      zone: a
      rack: '7'
