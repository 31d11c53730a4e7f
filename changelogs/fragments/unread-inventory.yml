---
bugfixes:
  - >-
    Playbooks, roles and modules change nothing if Ansible could not read a file, a script or a plugin of the inventory.
    Such a run could remove services and open limited ports.
  - validate - a correct inventory passes without its vault password, and an encrypted ``.env`` or secret hides only its values.
  - validate - messages about stacks have the right file and line, and a missing fact hides no other mistake.
minor_changes:
  - >-
    The plan, the roles and ``validate`` warn about variables that apply to no host, about names such as ``swarm_published_ports``,
    and about a limit with the target port or the wrong protocol.
  - validate - checks ports, placement and subnet sizes with the hosts of the inventory as nodes, and counts what it checked.
