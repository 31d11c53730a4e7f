---
minor_changes:
  - report - the new playbook and role draw the swarm as one HTML page, with its nodes, tasks, networks, ports, certificates and free addresses, and the
    results of ``doctor`` and ``verify``. ``make demo`` ends with it.
