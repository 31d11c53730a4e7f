---
bugfixes:
  - site, cluster, membership, networks - a new docker0, docker_gwbridge or other network could cover the address of the controller or of another
    host, which ended SSH. The run now chooses another subnet.
  - site, membership - the old node of a reinstalled manager loses its vote. Before, it counted as reachable, and ``reboot`` could lose the majority.
  - cluster, networks - ``subnet_size`` works without a pool. ``replace`` keeps the VNI and recreates unused local networks. The plan names the
    nodes that lack a network or IPAM plugin.
  - host, readdress, reboot - a container is not refused for the neighbor tables of its outer host, a route keeps an IPv6 or onlink gateway, and
    Ubuntu does not boot a kernel without VXLAN.
