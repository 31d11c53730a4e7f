---
problems:
  - 'nodes[0] (node9): the swarm has no node with the ID or the hostname ''nonesuch''. Use one of these IDs: w6tr3fmbb2z1gp6wq4ygti0eh
    (node1), 4g5lpt1ajdmvh5cvtbx2gc8sr (node2).'
