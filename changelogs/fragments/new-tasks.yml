---
bugfixes:
  - The replacement of a network or of the ingress network, a rotation and ``move_volume`` are refused before their first change
    if no node has room for a new task. The plan counts ``replicas_max_per_node``, ports in host mode, reservations and paused nodes.
  - If an update cannot end, ``site`` applies ``update_config.order`` and ``placement.replicas_max_per_node`` of its entry
    before it begins or continues the replacement of a network.
  - The replacement of a network keeps the order ``stop-first`` of a service that has no room for one more task.
  - The playbooks ``restart`` and ``rollback`` stop the old tasks first if ``start-first`` has no room.
  - The playbooks ``rebalance`` and ``move_volume``, and the replacement of the ingress network, refuse a build that the registry has deleted.
    ``rebalance`` fails if a new task fails on the node that should get it.
  - For the MTU or the subnet of the ingress network, ``doctor``, ``site`` and ``validate`` name ``swarm_ingress`` and ``-e ingress_replace=in_use``.
    For the network of a stack, ``doctor`` names its Compose file.
  - The fixes of ``doctor`` for ``docker_gwbridge`` and for the ranges of local networks name the option that allows the replacement.
