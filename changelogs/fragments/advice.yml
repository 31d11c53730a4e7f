---
minor_changes:
  - doctor - if traffic fails on one node for an unknown cause, the advice is a restart of Docker by ``mend``, and then a new join. After both,
    it says what was tried. That includes tasks that only one node cannot connect to their networks. Where a service or the network
    can be the cause, too, the advice has these steps in words.
  - doctor - the evidence has the dropping rules whose counters rose during the tests, and the differences with a port of the error come first.
  - trace - shows the findings and hints of ``doctor`` for its port, the SNAT of a load balancer, and clients behind the gateway of a second interface.
bugfixes:
  - mend - restarts Docker only on a node on which a test fails, or on which encryption is missing. It no longer advises itself, and neither does ``trace``.
  - doctor - no false alarm for a ``docker_gwbridge`` whose interface has another name, or for anything that a connection has passed.
  - doctor - names a node behind NAT, a damaged ``state.json``, a rule that skips the SNAT of the routing mesh, and a program that listens only on IPv6.
  - doctor, site - of two nodes with one address, the problem is that of the node that lacks it.
  - doctor - no longer advises a restart of healthy nodes if the gossip port of another one is closed on Engine 29.
  - doctor - asks the published ports of a node that is outside of the gossip, and says in which part Docker has panicked.
  - validate - an empty subnet of an overlay network gets a message in place of a traceback.
