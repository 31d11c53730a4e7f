---
security_fixes:
  - >-
    firewall role - A node that was removed by force loses its access to the ports of the swarm, and to those that are limited to ``peers``.
    It kept this access while its Docker ran. An address that can belong to a node outside of the run stays allowed, with a warning.
minor_changes:
  - >-
    site playbook - Each run names the nodes that are not in the inventory, the limited ports that they serve, and the command that removes
    them. The list ``unlisted`` of a saved plan has them with the kind ``node``.
bugfixes:
  - >-
    remove_node playbook - Without ``removal_force``, a ready node whose host is not in the run is refused before the drain. The last lines
    say if a host has not left the swarm.
  - nodes - The refusal of a demotion names the managers that are down, and how to remove them.
  - firewall role - A manager that filters its output opens port 2377 towards the hosts that ``nodes_role`` promotes.
