---
bugfixes:
  - site, reset, remove_node, membership, cluster - Docker is restarted on a host that has kept containers or networks of an earlier swarm, or an
    ingress network that is newer than a restored backup. Before, tasks did not start there, and ``site`` timed out.
