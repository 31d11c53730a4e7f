---
minor_changes:
  - Docker Engine 29.10 is tested. From Engine 29.8 on, a new ``target_port`` is a rolling update, and needs no consent.
  - firewall - From Engine 29.9.3 on, the start of firewalld restarts Docker only if its rules stay lost.
  - engine - From Engine 29.9.1 on, a bridge of Docker in another zone of firewalld stops no run.
  - doctor - F106 names a forwarding entry that is not permanent before it expires, and F119 the overlay network that hides a nameserver.
breaking_changes:
  - With ``firewall-backend`` nftables, a port of the routing mesh that equals its target is refused on each Engine, because 29.10.2 still
    rejects it. Use two different ports, or host mode.
  - An overlay network with an IPv6 subnet is also refused on Engines after 29. Remove the subnet.
  - A new nameserver of a service is refused if the subnet of the ingress network, or of another of its overlay networks, hides it. Give that
    network another subnet.
  - Docker ignores ``attachable``, ``internal`` and ``enable_ipv6`` under ``driver_opts`` of a network, so they are refused there. Write them
    beside ``driver_opts``, or remove them to keep the network as it is.
  - An upgrade or a join with Engine 29.8 or newer is refused if ``docker_gwbridge`` binds its ports to a loopback address, because the
    routing mesh would answer only there. Set ``com.docker.network.bridge.host_binding_ipv4`` to 0.0.0.0 in ``driver_opts`` of ``swarm_gwbridge``.
bugfixes:
  - firewall - Find a stale rule for a port of the routing mesh on Engine 29.10, and name the option that binds the routing mesh to loopback.
  - doctor - Judge hosts without a nameserver correctly on Engine 29.10, and report F55 for a port that a container holds.
  - ingress_network - The bypass adds no table of nftables from Engine 29.8 on.
  - verify - Repeat a failed test at least once, and advise no restart of Docker for a port that other nodes reach.
