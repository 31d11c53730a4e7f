---
bugfixes:
  - >-
    readdress - the only manager kept its old address for IPsec if it had once joined the swarm, so encrypted networks did not reach it.
  - >-
    nodes - a change of labels or roles stopped a pinned service with a volume, with only a warning. The plan now refuses it.
  - >-
    cluster - before a join, the role also checks that the firewalls admit ESP if the swarm has an encrypted network.
