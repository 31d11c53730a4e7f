# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
argument_specs:
  main:
    short_description: Find a live manager of the swarm
    description:
      - Reads the swarm of each host in the play, and of managers outside the play. It changes nothing.
      - C(live_manager_info) is the result of M(meshwork.swarm.cluster_info) on each host.
      - C(live_manager_host) is the first live manager. It is empty if there is none.
      - C(live_manager_view) says which managers and hosts the run sees.
      - Fails if the hosts of the play are in different swarms, or if a requirement in O(live_manager_needs) is not met.
    options:
      live_manager_gather:
        description:
          - What the role reads in addition to the membership. Only live managers have all values. Other hosts have only V(addresses),
            V(interfaces) and V(overlays).
          - The role always reads V(nodes).
          - The default is V(nodes), V(addresses) and V(overlays). With C(--limit), also V(networks). If an address in the inventory is an
            interface name, also V(interfaces). With local networks in the inventory, also V(interfaces) and V(local_networks).
        type: list
        elements: str
      live_manager_needs:
        description:
          - The conditions that the role tests. It fails if one of them is false.
          - With V(swarm), no two hosts of the play may be in different swarms.
          - With V(members), the managers of each host must be known.
          - With V(manager), a manager must be live. V(managers) also passes if all managers of the inventory answer.
          - With V(join), new hosts must be able to join a swarm, or to create one.
          - With V(nodes), each node that is up must be in the play.
            V(firewalls) requires this only if a host joins, and V(networks) only for a new subnet.
        type: list
        elements: str
        choices: [swarm, members, manager, managers, join, firewalls, nodes, networks]
        default: [swarm]
      live_manager_group:
        description: The inventory group of the managers. Default is C(cluster_managers_group), else C(swarm_managers).
        type: str
      live_manager_extra_hosts:
        description: Hosts outside the play that the role also reads. Default is all managers outside the play.
        type: list
        elements: str
