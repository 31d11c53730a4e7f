---
bugfixes:
  - >-
    readdress - after a move to another network, encrypted networks could stay dead, because Docker kept the old address for IPsec.
    ``site`` and ``doctor`` name such a node, ``readdress`` repairs it, and no join leaves one. A first encrypted network is refused until then.
  - >-
    readdress, remove_node, mend and each restart of Docker - the run fails if a node no longer reaches the others on an overlay network.
  - readdress - the run no longer warns of lost data, or of an even number of managers, while a host joins again.
minor_changes:
  - readdress - ``readdress_rejoin`` lets a node join again with its address, role, labels and data, also if Docker does not start on it.
