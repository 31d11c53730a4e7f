---
bugfixes:
  - ingress - the bypass failed with ``attaching to network failed`` if a node needed more than 20 s to join a network. It now tries again
    until ``ingress_wait_timeout``.
  - ingress - a service with one task could refuse single connections during the updates behind the bypass. They now succeed a second later.
