bugfixes:
  - networks, services - one placement constraint hid that a network is full, so its replacement stopped halfway. The plan now counts the nodes of each service.
  - services - a pin that was spelled `node.hostname==node2` or `Node.Hostname == node2` was lost in a rollback, or added a second time. All spellings now mean the same.
  - firewall - the outgoing rules opened each port towards all peers on all interfaces, also past a rule that keeps VXLAN inside of a tunnel. Each port now opens only where the swarm uses it, and the next run narrows the existing rules.
  - firewall - a host that allows 2377 only towards managers got a false warning, and one whose ipset admits the peers got needless rules.
  - firewall, doctor - a limit to the range of Tailscale caused a false warning and the finding F63, whose fixes admitted spoofed packets.
