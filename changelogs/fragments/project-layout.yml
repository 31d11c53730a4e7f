---
minor_changes:
  - The folder ``examples/own-project`` has a project with its own playbook, roles and vault.
bugfixes:
  - A playbook fails if it starts beside ``group_vars`` or ``host_vars`` with variables of the swarm that Ansible does not give it.
  - A run removes nothing while a folder such as ``group_vars/swarm/`` hides a file ``group_vars/swarm.yml`` with variables of the swarm.
  - The next steps of the role ``site`` name your own playbook, and no playbook that would lack your variables.
  - The application role of the manual also deploys beside an inventory with services.
  - The Molecule scenario finds the collection in the folder ``collections`` of the project.
