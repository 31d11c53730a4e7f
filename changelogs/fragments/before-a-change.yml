---
minor_changes:
  - firewall - ``port`` in ``swarm_published`` can be a range. So can ``target`` in the long syntax of a Compose file.
  - networks - the role tests the parallel network between the nodes before a service moves to it.
  - preflight - members of a swarm test each other. A check that was left out has the result ``untested``.
  - floating - an address leaves its node when the task of its service gets the stop signal, and the plan names the move.
  - host, edge - needrestart no longer restarts the units of the collection.
bugfixes:
  - services, stacks - the plan refuses to newly publish the SSH port of a node or a port of the swarm, and names other programs on a new port.
  - services, stacks - a new UDP port of the routing mesh serves the clients that were already sending to it.
  - A run tests ESP between the nodes before it encrypts a network of a running swarm.
  - Check mode of imported roles works on hosts on which the role ``engine`` has not installed Docker yet.
  - edge - an edge host that is a node of another swarm keeps its firewall rules.
  - host - with the containerd image store, the timer prunes images of insecure and private registries. The journal shows why an image stays.
  - site - new registry credentials alone are no drift for ``site_fail_on_changes``.
  - The proxy of the production inventory no longer cuts uploads after 60 s.
