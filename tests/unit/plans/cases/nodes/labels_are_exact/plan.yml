---
steps:
  - action: update
    description: 'update node node1: labels (disk removed, zone from ''b'' to ''a'')'
    call: POST /nodes/w6tr3fmbb2z1gp6wq4ygti0eh/update
    query:
      version: 11
    body:
      Labels:
        zone: a
      Role: manager
      Availability: active
gone: []
after:
  node1:
    role: manager
    availability: active
    labels:
      zone: a
