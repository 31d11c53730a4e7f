# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
argument_specs:
  main:
    short_description: Recover a swarm that has lost the majority of its managers
    description:
      - Forces a new cluster from the state of one remaining manager, with all services, networks, secrets and configs. Workers reconnect
        automatically.
      - Fails if the swarm has a leader.
    options:
      recover_node:
        description: The remaining manager, which continues alone. Required.
        type: str
        default: ""
      recover_confirmation:
        description: Must be C(force a new cluster). The playbook C(recover) asks for it.
        type: str
        default: ""
      recover_remove:
        description: Lost nodes to remove from the swarm afterwards, as hostnames, IDs or addresses.
        type: list
        elements: str
        default: []
      recover_advertise_addr:
        description: The address or interface at which the other nodes reach the host. Default is C(swarm_address), else C(ansible_host).
        type: str
      recover_data_path_addr:
        description: The address or interface for container traffic. If empty, the advertise address. Default is C(swarm_data_path_addr).
        type: str
      recover_listen_addr:
        description: The address on which the manager listens. If empty, Docker's default. Default is C(swarm_listen_addr).
        type: str
      recover_unlock_key:
        description: The unlock key, required if autolock is on.
        type: str
        default: ""
      recover_install:
        description: Install O(recover_packages) on the host if you set an unlock key.
        type: bool
        default: true
      recover_packages:
        description: The packages with the Python libraries that decrypt the state, for Debian and Ubuntu.
        type: list
        elements: str
        default: [python3-cryptography, python3-nacl]
      recover_leader_timeout:
        description: How long to wait for a leader before a new cluster is forced, in seconds. An election can still be in progress.
        type: int
        default: 20
      recover_wait_timeout:
        description: How long each step can take, in seconds.
        type: int
        default: 180
