---
problems:
  - 'node1: a manager can leave and join again only if the swarm has at least 3 managers, and it has 2. Move a manager with a new address
    to the group swarm_workers, and run the playbook site with `--tags nodes`. Then run the playbook readdress, move the host back,
    and run site.'
summary:
  - 'node1: a manager can leave and join again only if the swarm has at least 3 managers, and it has 2. Move a manager with a new address
    to the group swarm_workers, and run the playbook site with `--tags nodes`. Then run the playbook readdress, move the host back,
    and run site.'
