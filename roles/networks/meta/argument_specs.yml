# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
argument_specs:
  main:
    short_description: Create and remove the networks of the swarm and of its hosts
    description:
      - Changes nothing if O(networks_list) and O(networks_local) are empty and O(networks_exclusive) is false.
    options:
      networks_list:
        aliases: [swarm_networks]
        description: The networks of the swarm, as entries of the option C(networks) of M(meshwork.swarm.networks). From C(swarm_networks).
        type: list
        elements: dict
        default: []
      networks_local:
        aliases: [swarm_local_networks]
        description:
          - The local networks of this host, including config-only networks, as entries of the option C(networks) of M(meshwork.swarm.networks)
            with C(scope=local). From C(swarm_local_networks) and C(swarm_host_local_networks).
          - The role first compares the local networks of all hosts. It creates them before the networks of the swarm.
        type: list
        elements: dict
        default: []
      networks_exclusive:
        description:
          - Remove networks that this collection created and that have no entry.
          - The default is C(swarm_exclusive).
          - Local networks need C(state=absent). A network with C(config_from) is removed with its config-only network.
          - If the list is empty or misspelled, the role fails and removes nothing.
        type: bool
        default: false
      networks_allow_interruption:
        description: Allow the replacement of a full network. Its tasks cannot reach each other until all have moved.
        type: bool
        default: false
        version_added: 1.9.0
      networks_skip_encryption_check:
        description:
          - Create encrypted networks even if hosts have a separate address for container traffic.
          - Docker then sends the traffic unencrypted, and drops it on the other side (moby/moby#41421).
        type: bool
        default: false
      networks_manager:
        description: The manager that makes the changes. By default, a live manager, also outside of the play.
        type: str
      networks_wait_timeout:
        description: How long each step can take, in seconds.
        type: int
        default: 120
