---
minor_changes:
  - The manual is shorter. It has new examples for ``requirements.yml``, two environments with shared variables, a bastion and SOPS.
bugfixes:
  - firewall role - the documentation said that a manager restarts Docker only if the majority holds. In a swarm with one or two managers, it restarts anyway.
