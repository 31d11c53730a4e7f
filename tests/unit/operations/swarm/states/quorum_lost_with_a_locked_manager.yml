---
manager: ''
hosts:
  node1:
    info/membership/error: 'rpc error: code = Unknown desc = The swarm does not have a leader. It is possible that too few managers
      are online.'
    info/membership/cluster_id: ''
    info/membership/live_manager: false
    info/membership/managers:
      - 10.97.0.11:2377
      - 10.97.0.12:2377
  node2:
    info/membership/state: locked
    info/membership/role: manager
    info/membership/managers: []
    info/host/certificate/role: manager
problems:
  - 'node1: the swarm has lost its majority, so it has no leader: 1 of 2 managers answer (node1), and a majority is 2. These do not
    answer: 10.97.0.12:2377. Unlock node2. Start the other managers, or let them reach each other over 2377/tcp, then run again. If
    too few managers can return, run the playbook recover, which continues with a single manager.'
  - 'node2: this manager (node id2) is locked since Docker was restarted. Set swarm_unlock_key, since no live manager can return the
    unlock key. Then run again.'
