---
bugfixes:
  - firewall - after a flush, the guard keeps the rule for a port in a routed network, if its container also has a network with NAT.
  - >-
    firewall - after a flush, the guard restores ``DOCKER-USER`` and the chains that it jumps to, before any published port. If it cannot load them,
    the published ports of this node stay closed, and the journal and ``site`` show the rule.
  - firewall - on a node with nf_tables, the guard closes the ports of the swarm and the limited ports within half a second of a flush.
  - >-
    firewall - an empty ``input`` chain, as after ``systemctl restart nftables`` on Debian, does not move a host to the backend nftables. If the
    backend must change, the plan says why.
minor_changes:
  - firewall - the guard ignores the signal HUP. To open its closed ports, load your rules into ``DOCKER-USER``.
