---
bugfixes:
  - firewall - after a flush, the guard keeps the rule for a port in a routed network, if its container also has a network with NAT.
  - >-
    firewall - after a flush, the guard restores ``DOCKER-USER`` and the chains that it jumps to, before any published port. If it cannot load them,
    or has no exact copy because ``nft`` wrote a rule, the published ports and the outgoing traffic of containers on this node stay closed. The
    journal and ``site`` show why.
  - >-
    doctor - the fix for a rule that drops packets no longer leads clients past a later ban or allow-list. It deletes a stray rule that drops all
    packets, and adds a rule of ufw at the end where that works.
  - firewall - on a node with nf_tables, the guard closes the ports of the swarm and the limited ports within half a second of a flush.
  - >-
    firewall - an empty ``input`` chain, as after ``systemctl restart nftables`` on Debian, does not move a host to the backend nftables. If the
    backend must change, the plan says why.
  - firewall - with the backend iptables, a rule of ``nft`` in ``DOCKER-USER`` that iptables cannot list no longer makes the run time out.
minor_changes:
  - >-
    firewall - after a flush, the guard opens a published port that only your own rule outside of ``DOCKER-USER`` had limited. Before the upgrade,
    move this limit into ``swarm_published`` or ``DOCKER-USER``.
  - firewall - the guard ignores the signal HUP. To open its closed ports, load your rules into ``DOCKER-USER``.
