---
steps:
  - action: leave
    description: leave the swarm as worker
    call: POST /swarm/leave
    query:
      force: false
    impact: stops the tasks of this host, if necessary with a restart of Docker
gone: []
after:
  membership:
    state: inactive
    role: ''
    node_addr: ''
