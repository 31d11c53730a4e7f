---
manager: ''
hosts:
  node1:
    info/membership/error: 'rpc error: code = Unknown desc = The swarm does not have a leader.'
    info/membership/cluster_id: ''
    info/membership/live_manager: false
  node3:
    info/membership/managers:
      - 10.97.0.11:2377
      - 10.97.0.13:2377
problems:
  - 'node1: the swarm has lost its majority, so it has no leader: 1 of 2 managers answer (node1), and a majority is 2. These do not
    answer: 10.97.0.13:2377. These demoted hosts still count as managers, and cannot vote: node3. Run the playbook recover with `-e
    recover_node=node1`.'
