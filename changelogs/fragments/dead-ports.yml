---
minor_changes:
  - >-
    services, stacks, containers - ``validate`` and the plan warn about a published port that Docker accepts and never opens, and ``doctor`` reports
    it as F129. That is a port in host mode behind macvlan, ipvlan or only internal networks, one that shares its target port with another one, or one
    that differs from its target port on the network ``host``.
bugfixes:
  - >-
    networks - ``validate`` and the plan refuse a name that the swarm does not accept, such as ``shop.backend``. The run failed after its first
    changes.
  - >-
    networks - ``validate`` and the plan warn about a macvlan or ipvlan network of the swarm without a parent interface, with an invalid mode, or with
    the parent or the config-only network of another one. They also warn about aliases of services on a bridge network, for which ``doctor`` has a
    hint.
  - >-
    networks - ``validate`` and the plan refuse a local macvlan or ipvlan network that Docker cannot create, because of its mode or because another
    one needs its parent. The run failed after its first changes. Before Engine 27, the plan also warns about two macvlan networks on one parent.
  - >-
    site, stack - the plan also counts the addresses of a network that the same run creates. If it was too small, the run failed after its first
    changes.
  - >-
    validate - it refuses a service on the network ``none``, as the plan does.
  - >-
    containers - the plan says that a new network is not attachable. It said that the network does not exist.
  - >-
    doctor - it no longer reports F71 for an unused subnet of an encrypted network.
  - >-
    doctor - it no longer reports F107 for a container whose default route belongs to a macvlan, ipvlan or bridge network. Its repair replaced that
    route.
