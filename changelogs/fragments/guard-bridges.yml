---
minor_changes:
  - engine - ``engine_allow_equal_ports`` allows ports such as ``80:80`` with Docker's firewall backend nftables. The stop for them respects placement
    constraints, and is a warning for Engines newer than 29.10.1.
  - engine - with that backend, the role warns if networks with the option ``dsr`` fall back to NAT.
bugfixes:
  - firewall - after a flush, a neighbor with a route to the subnet of a bridge reached unpublished ports. The guard now drops what the missing rules
    of Docker and its policy of ``FORWARD`` dropped.
  - firewall - the role failed, and left its change unconfirmed, if Docker recreated the namespace of an encrypted network meanwhile.
  - engine - with Docker's firewall backend nftables, the first bridge network with IPv6 failed after a clean plan. The role now filters and forwards
    IPv6 for it.
