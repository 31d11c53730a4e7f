---
minor_changes:
  - >-
    The playbook ``adopt`` writes the inventory of an existing swarm, with a Compose file for each stack. It needs one manager, and changes
    nothing. See ``docs/adopt.md``.
  - The inventory plugin ``meshwork.swarm.nodes`` lists the nodes of a live swarm, over a socket, TLS or SSH.
bugfixes:
  - >-
    ``site --check`` and ``cluster_info`` read a running Docker also on a host without the Python library ``docker``. The plan took such a
    host for a new one.
