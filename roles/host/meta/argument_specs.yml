# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
argument_specs:
  main:
    short_description: Configure the kernel and docker_gwbridge of each host for Docker Swarm
    description:
      - Loads kernel modules and sets kernel parameters, now and at boot. Tests if the kernel supports what Docker needs.
      - Creates or updates C(docker_gwbridge). This is easiest before a host joins the swarm.
    version_added: "1.0.0"
    author: The meshwork.swarm contributors
    options:
      host_state:
        description: V(absent) removes the files of this role. Kernel modules and parameters stay until the next boot.
        type: str
        choices: [present, absent]
        default: present
      host_encrypted:
        description: Whether the kernel must support IPsec. The default is V(true) if a network is encrypted.
        type: bool
      host_nodes:
        description: The number of nodes for which the role sizes the kernel's neighbor tables. The default is the number of hosts in the group C(swarm).
        type: int
      host_rp_filter:
        description:
          - The reverse path filter, which is V(0) (off), V(1) (strict) or V(2) (loose). If empty, it is not managed.
          - The default is V(2) if the host has C(swarm_data_path_addr), and otherwise empty.
        type: str
        choices: ["", "0", "1", "2"]
      host_sysctls:
        description: Additional kernel parameters with their values.
        type: dict
        default: {}
      host_interfaces_unmanaged:
        description: Whether systemd-networkd and NetworkManager ignore Docker's interfaces.
        type: bool
        default: true
      host_offload_workaround:
        description: >-
          Some offloads of network cards damage VXLAN packets. V(auto) turns them off on cards with the driver vmxnet3.
          V(always) turns them off with any driver. V(never) does not turn them off.
        type: str
        choices: [auto, always, never]
        default: auto
      host_prune_days:
        description:
          - Remove unused images and build cache when they are this many days old. A timer does this each day. V(0) turns it off.
          - Volumes always stay. So do tagged images that did not come from a registry.
        type: int
        default: 0
      host_gwbridge:
        aliases: [swarm_gwbridge]
        description:
          - The settings of C(docker_gwbridge), in the same form as C(swarm_gwbridge). The default is C(swarm_gwbridge).
          - If empty, the bridge is not changed.
        type: dict
      host_gwbridge_replace:
        description: >-
          Whether to recreate C(docker_gwbridge) on a node of the swarm if its settings differ.
          V(drained) drains the node first, and handles one node at a time.
        type: str
        choices: [never, drained]
        default: never
      host_wait_timeout:
        description: How long to wait for a node, in seconds.
        type: int
        default: 300
