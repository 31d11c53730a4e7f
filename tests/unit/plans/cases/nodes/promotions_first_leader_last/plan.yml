---
steps:
  - action: promote
    description: 'promote node node3: availability from ''active'' to ''drain'''
    call: POST /nodes/9wvlsv0cv4cxaf4zzbm1ux8wd/update
    query:
      version: 11
    body:
      Labels: {}
      Role: manager
      Availability: drain
    impact: its tasks move to other nodes
    awaits: reachable:9wvlsv0cv4cxaf4zzbm1ux8wd
  - action: demote
    description: demote node node1
    call: POST /nodes/w6tr3fmbb2z1gp6wq4ygti0eh/update
    query:
      version: 11
    body:
      Labels: {}
      Role: worker
      Availability: active
    awaits: demoted:w6tr3fmbb2z1gp6wq4ygti0eh
gone: []
after:
  node1:
    role: worker
    availability: active
  node3:
    role: manager
    availability: drain
