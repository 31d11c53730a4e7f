---
minor_changes:
  - networks, ingress_network - A new overlay network without ``mtu`` gets the largest MTU that fits between the nodes, if Docker's default is too
    large. That is the case with IPv6 addresses and with many VPNs. Existing networks stay as they are, with a warning.
bugfixes:
  - networks, ingress_network - With IPv6 between the nodes, messages state the real MTU of the interface.
