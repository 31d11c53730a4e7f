---
problems:
  - 'networks[0] (back): standalone containers are connected, and this module cannot move them: 4f5ac0ffee01 on node1. Use the playbook
    site with the network in swarm_networks, or run `docker network disconnect back CONTAINER` first.'
