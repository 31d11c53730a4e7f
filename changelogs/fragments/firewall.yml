---
breaking_changes:
  - >-
    firewall role - a limit that is deleted from ``swarm_published`` stays while its port is open, unless the entry of its service or container still
    publishes this port. That includes the ports of other teams and of programs on the host. The run says "its limit stays". To open such a port, list
    it with ``sources: [0.0.0.0/0, "::/0"]``.
  - >-
    site, stack, service, validate and the roles refuse a port that moves away from its limit, and a limit that has only the target port or another
    protocol of an open port. If both existed before, the run fails at its end. Correct ``port`` in ``swarm_published``, or accept the open port with
    ``{port: 8080, sources: [0.0.0.0/0, "::/0"]}``.
  - >-
    A run fails if a ready node can lack a limit of ``swarm_published``, after it has set the limit on the others. This affects nodes that are not in
    the inventory, nodes that ``--limit`` excludes, and deploys without root. No new limited port opens while a node is not in the inventory. Add the
    host and run ``site --tags firewall`` on all nodes, or run ``remove_node``. If another inventory manages the firewall of that node, add
    ``--skip-tags firewall``.
  - >-
    cluster role - it refuses to join a host on which it cannot set the limits of the published ports. Call the role ``firewall`` before it.
  - >-
    firewall - a run fails if the guard cannot protect an encrypted network, and refuses the first one on such a host. This affects hosts without
    systemd or without nf_tables for bridges. To accept cleartext after a flush, set ``firewall_keep_rules: false`` for the host.
  - >-
    firewall - a run fails if another firewall of the host certainly blocks its packets to the other nodes. Run the command of the message.
  - >-
    site and the firewall role fail if the swarm has an encrypted network, and a ready node that is not in the inventory uses a second address,
    because Docker can send cleartext from it. Add the host to the inventory, or run ``remove_node``.
  - >-
    networks, ingress_network - a run fails at its end if a listed network exists, and has too large an MTU or overlaps addresses of the hosts. It
    recreates nothing. Set the ``mtu`` or another ``subnet`` with ``replace: rolling``; for the ingress network, add ``-e ingress_replace=in_use``.
  - >-
    A new network that can carry nothing is refused: a multicast or loopback subnet, and in site and validate a macvlan or ipvlan network with an
    unknown mode or without a parent interface. Correct the option. A network that needs no parent gets ``internal: true``.
  - >-
    site and the cluster role refuse a join if the firewall of the new host blocks 7946/tcp, or drops ESP that an encrypted network needs. Open the
    firewall before the join, or set ``preflight_ignore: [PortReachable]``.
bugfixes:
  - >-
    networks role - hosts can share the subnet of a macvlan or ipvlan network without ``ip_range`` if each container has its own fixed address.
  - >-
    firewall role - after a flush, the guard also keeps the containers of an internal bridge network from reaching other hosts.
  - >-
    firewall role - a node that is down and not in the inventory keeps all its addresses as peers until it is removed, so it can return.
  - >-
    firewall and cluster roles - a host that joins also gets the limits that the other nodes have without an entry in ``swarm_published``.
  - >-
    site - the limit of a port that a service leaves stays if the deploy fails or rolls back.
minor_changes:
  - >-
    networks, ingress_network - what a replacement costs is the impact of its step, and no warning. The warnings about health checks are gone.
  - >-
    firewall - the ports that a removal opens are in the step of the plan, and no warning.
