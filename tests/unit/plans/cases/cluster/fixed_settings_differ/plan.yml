---
problems:
  - 'swarm: data_path_port is 4789, not 5000. This setting is fixed when the swarm is created. Set the current value in the inventory,
    or remove the swarm and create a new one (playbooks reset and site), which also removes all services, networks, secrets and configs.'
  - 'swarm: default_addr_pool is 10.0.0.0/8, not 10.50.0.0/16. This setting is fixed when the swarm is created. Set the current value
    in the inventory, or remove the swarm and create a new one (playbooks reset and site), which also removes all services, networks,
    secrets and configs.'
  - 'swarm: subnet_size is 24, not 26. This setting is fixed when the swarm is created. Set the current value in the inventory, or remove
    the swarm and create a new one (playbooks reset and site), which also removes all services, networks, secrets and configs.'
