---
minor_changes:
  - >-
    verify - proves isolation, each time with a positive control. Tasks without a common network do not reach each other, internal networks have
    no way out, and ports that are not published are closed. See ``docs/isolation.md``.
  - >-
    verify - if the inventory has a host outside of the swarm, the role connects to it, and tests from there that the ports of the swarm and those
    in ``swarm_published`` are closed. ``verify_outside_hosts`` chooses the hosts, and ``[]`` turns this off.
  - verify - tests the names of standalone containers across hosts, and lists the nodes that it did not test, such as Windows nodes.
  - >-
    networks - ``allowed_teams`` and ``allowed_stacks`` list who may use a network. Services, stacks, containers and attachments have the option
    ``team``, and the plan refuses all others.
  - services - a service on an encrypted network that Docker could schedule on a Windows node is a problem of the plan, with the constraint as its fix.
  - cluster_info - each node has ``os``.
bugfixes:
  - services, stacks - a change of only the replicas, the labels or the update settings no longer replaces the tasks of a service with ``exact``.
