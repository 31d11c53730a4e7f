minor_changes:
  - services, stacks, containers - ``validate`` and the plan warn about a published port that Docker accepts and never opens, and ``doctor``
    reports it as F129. That is a port in host mode behind macvlan, ipvlan or only internal networks, one that shares its target port with
    another one, or one that differs from its target port on the network ``host``.
bugfixes:
  - networks - ``validate`` and the plan refuse a name that the swarm does not accept, such as ``shop.backend``. The run failed after its
    first changes.
