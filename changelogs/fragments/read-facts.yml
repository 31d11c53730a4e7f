---
bugfixes:
  - >-
    networks, services - one placement constraint hid that a network is full, so its replacement stopped halfway. The plan now counts the nodes of
    each service.
  - >-
    services - a pin that was spelled `node.hostname==node2` or `Node.Hostname == node2` was lost in a rollback, or added a second time. All spellings
    now mean the same.
  - >-
    firewall - the outgoing rules opened each port towards all peers on all interfaces, also past a rule that keeps VXLAN inside of a tunnel. Each
    port now opens only where the swarm uses it, and the next run narrows the existing rules.
  - >-
    firewall - a host that allows 2377 only towards managers got a false warning, and one whose ipset admits the peers got needless rules.
  - >-
    firewall, doctor - a limit to the range of Tailscale caused a false warning and the finding F63, whose fixes admitted spoofed packets.
  - >-
    services, stacks - a play on the managers published a limited port although the swarm had more nodes than the inventory, so the port was open
    there. It now stops, as a play on all hosts does.
  - >-
    services, stacks - the refusal of a limited port called healthy nodes down if `swarm_address` is an interface. It now names the hostname of the
    node that is down.
  - >-
    services, stacks - a node that is down no longer stops a limited port in host mode whose constraints exclude that node.
  - >-
    floating - after its restart, a manager could take an address up to 30 s before it knew the tasks of the published ports.
