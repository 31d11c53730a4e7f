---
steps:
  - action: update
    description: 'update node node1: labels (zone from ''a'' to ''b'')'
    call: POST /nodes/w6tr3fmbb2z1gp6wq4ygti0eh/update
    query:
      version: 11
    body:
      Labels:
        zone: b
      Role: manager
      Availability: active
warnings:
  - '2 of 3 managers are in zone b. If this zone fails, the swarm loses its majority: 1 of 3 managers reachable, a majority is 2.'
gone: []
after:
  node1:
    role: manager
    availability: active
    labels:
      zone: b
