---
bugfixes:
  - >-
    site, nodes - a promotion behind a closed port 2377/tcp took the node down, for example with ``--tags nodes``. The run now tests the port first,
    and names the tag or role that opens it. The same holds for a join, and for ESP on the nodes that ``--limit`` or the play leaves out.
  - >-
    site - a node that such a promotion took down no longer stops the run. It opens the port, and restarts Docker there.
  - >-
    firewall - port 2377/tcp stayed closed on a host that ``nodes_role`` or ``nodes_managers_group`` makes a manager.
  - >-
    firewall - without a live manager, the role closed a data-path port that differs from the one in the inventory.
  - >-
    site - ``--tags cluster`` names the missing tags for a new host without Docker. A demotion with ``--limit`` no longer reports another swarm.
  - >-
    site - the warning about an even number of managers counted the manager that the run demotes last.
  - >-
    services - the warning about an interrupted replacement of a network asked for another run, although the same run completes it.
