---
security_fixes:
  - >-
    site - a new limited port was open to any client on a node that was down during the run. The playbooks, roles and modules now stop
    before they publish such a port, and name the node and the way around. Other changes continue, and the last lines name what the node has missed.
bugfixes:
  - >-
    firewall - a host that filters its output, as with ``ufw default deny outgoing``, did not reach its peers. It now gets rules for the
    ports of the swarm in this direction, too. Other hosts do not change.
  - >-
    firewall - warn, with the command, if the host's own firewall blocks a listed source of a limited port, over IPv6 or on the network ``host``.
  - firewall - the commands that ``absent`` prints now work with firewalld 2.5, and for VRRP with ufw before 0.36.2.
  - >-
    firewall - firewalld 1.3 of RHEL 9 removes the rules of Docker with its first direct rule, as version 2 does. Without ``nft``, the module
    now asks for this package there, too.
  - site - a host outside of ``--limit`` whose address is an interface name is no longer reported as one that did not answer.
