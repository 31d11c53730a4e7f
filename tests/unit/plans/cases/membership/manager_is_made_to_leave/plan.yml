---
steps:
  - action: leave
    description: leave the swarm as manager
    call: POST /swarm/leave
    query:
      force: true
    impact: stops the tasks of this host, if necessary with a restart of Docker
gone: []
after:
  membership:
    state: inactive
    role: ''
    node_addr: ''
