---
minor_changes:
  - >-
    readdress role - repairs a worker or the only manager whose address has changed, and a manager that was restored at another address.
    These nodes keep their IDs. With ``readdress_allow_interruption``, it also moves the only manager while it still has its address.
  - >-
    networks, ingress_network - if hosts use a part of the default address pools, the plan chooses and shows a free subnet for each new
    overlay network without one. If the pools have none, the plan refuses the network.
  - cluster_info - ``addresses.routes`` also has the routing tables that rules look up, such as those of wg-quick and Tailscale.
  - preflight - the option ``encrypted`` requires ESP between the hosts, also without an encrypted network in ``networks``.
bugfixes:
  - >-
    site - new networks get an MTU that fits the kernel's routes between the hosts, also with ``/32`` addresses on WireGuard. A first run
    creates the MTU and the subnet of its plan, and does not warn about an MTU that it sets.
  - site - the ingress network of a new swarm does not get the subnet of the hosts.
  - site, doctor - a node that has lost its address is reported as such, and not as a host that has not joined.
  - >-
    recover role - does not take the old address of a host for another manager, and accepts the addresses in ``recover_remove`` that it
    asks for. It names ``readdress`` if only the address of the only manager has changed.
  - readdress role - moves one of three managers that the others do not reach.
  - preflight role - reports blocked ESP if an encrypted network is in the swarm, but not in the inventory.
