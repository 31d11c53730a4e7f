---
bugfixes:
  - site - the plan for new hosts refuses what the run would refuse after it has created the swarm. Examples are the subnet or the VNI of
    the ingress network, a network that is too small for its services, and a secret that does not exist.
  - New bridges, such as ``docker_gwbridge``, get a subnet that no overlay network of the inventory uses.
  - The plan warns if a new swarm shares its address pool with the Engine, and about a subnet of multicast or loopback addresses.
  - The plan refuses a port in the routing mesh if the swarm has no ingress network.
  - If a bridge of a host overlaps an overlay network, the plan says that no task of this network can run there. The plan and ``doctor``
    first advise to remove that bridge.
  - The warning about ports that never answer considers the parent interface, the config-only network and the priority of a gateway.
    ``doctor`` does not report a port that a task has bound.
  - The plan refuses local networks with the parent ``lo``, with the subnet of the same config-only network, or with an invalid
    ``ipvlan_flag``. Docker does not create them.
  - site - the plan refuses the join of a host that blocks outgoing ESP or gossip although it has the rules of the role ``firewall``.
