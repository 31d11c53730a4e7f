# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
argument_specs:
  main:
    short_description: Move the nodes of a swarm to the addresses in the inventory
    description:
      - Moves the nodes whose addresses differ from the inventory, one after the other, workers first and the leader last. In check mode, it
        shows the plan.
      - After an interruption, the next run continues.
    options:
      readdress_advertise_addr:
        description: The address or interface at which the other nodes reach the host. Default is C(swarm_address), else C(ansible_host).
        type: str
      readdress_listen_addr:
        description: The address on which a manager listens. If empty, it stays. Default is C(swarm_listen_addr).
        type: str
      readdress_data_path_addr:
        description: The address or interface for container traffic. If empty, it stays. Default is C(swarm_data_path_addr).
        type: str
      readdress_rejoin:
        description: A host that leaves the swarm, and joins as a new node. It needs no new address, and its Docker need not start.
        type: str
        default: ""
      readdress_firewall:
        description: Let the role C(meshwork.swarm.firewall) accept the old and the new addresses during the move.
        type: bool
        default: true
      readdress_allow_unencrypted:
        description:
          - Allow a separate address for container traffic, although there are encrypted networks.
          - Docker then sends their traffic unencrypted, and drops it at the receiver (moby/moby#41421).
        type: bool
        default: false
      readdress_allow_interruption:
        description:
          - Accept downtime. You need it for C(readdress_rejoin), and to restart one of two managers.
          - You also need it to move the only manager while its host still has the old address. Docker then restarts there.
            If its advertise address changes, Docker also restarts on all workers.
        type: bool
        default: false
      readdress_wait_timeout:
        description: How long each step can take, in seconds.
        type: int
        default: 300
