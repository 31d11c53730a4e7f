#!/usr/bin/python
# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The module `gwbridge`. Its code is in module_utils/_networks/gwbridge."""

from __future__ import annotations

DOCUMENTATION = r"""
module: gwbridge
short_description: Configure the docker_gwbridge of a host
version_added: 1.0.0
description:
  - Creates or replaces C(docker_gwbridge), the bridge through which tasks reach networks outside of the swarm.
  - Docker creates this bridge when a host joins a swarm, with the first free subnet and an MTU of 1500. If the bridge exists already,
    Docker uses it. So run this module before the host joins.
  - Docker cannot change an existing bridge, so the module removes it and creates a new one. On a member of a swarm, no container may run on
    the node, and Docker must restart afterwards. Until this restart, published ports do not answer on the node. The module refuses this
    unless O(replace=drained).
  - Options that are not set keep their values.
author:
  - The meshwork.swarm contributors (@meshwork)
extends_documentation_fragment:
  - meshwork.swarm.engine
  - meshwork.swarm.engine.changing
options:
  subnets:
    description:
      - The IPv4 subnet of the bridge. Only one is allowed.
      - The module first compares it with the networks of the Engine and the routes of the host.
    type: list
    elements: dict
    suboptions:
      subnet:
        description: A subnet in CIDR notation, such as V(172.31.240.0/24). Each task on the node needs one address.
        type: str
        required: true
      gateway:
        description: The address of the bridge itself. By default, Docker uses the first address.
        type: str
      ip_range:
        description: The part of the subnet from which Docker assigns addresses to containers.
        type: str
      aux_addresses:
        description:
          - Addresses of the subnet that other devices use, each under a name of your choice. Docker does not assign them to containers. If
            set, the subnet has exactly these entries.
        type: dict
  mtu:
    description:
      - The MTU for traffic from tasks to external networks. Set it if the interface of the host has an MTU below 1500. Otherwise, large
        packets are lost.
    type: int
  driver_opts:
    description:
      - Other options of the bridge driver. If set, the bridge has exactly these options and those that Docker itself uses,
        C(com.docker.network.bridge.name), C(com.docker.network.bridge.enable_icc=false) and
        C(com.docker.network.bridge.enable_ip_masquerade=true). You can change the last two.
    type: dict
  labels:
    description:
      - Labels of the network. If set, the network has exactly these labels.
    type: dict
  replace:
    description:
      - Whether to replace a bridge that differs on a member of a swarm.
      - V(never) refuses the replacement.
      - V(drained) replaces the bridge and restarts Docker, if no container runs on the host and the swarm keeps a majority of its managers.
        In check mode, the plan assumes that the node is drained.
      - V(drained) also recreates a bridge that Docker lists, but that has no interface.
    type: str
    choices: [never, drained]
    default: never
requirements:
  - The program C(ip).
seealso:
  - module: meshwork.swarm.host
  - module: meshwork.swarm.nodes
"""

EXAMPLES = r"""
- name: Use a subnet that is free in the company network, and a smaller MTU
  meshwork.swarm.gwbridge:
    subnets:
      - subnet: 172.31.240.0/24
    mtu: 1400

- name: Replace the bridge on a drained node
  meshwork.swarm.gwbridge:
    subnets:
      - subnet: 172.31.240.0/24
    mtu: 1400
    replace: drained
"""

RETURN = r"""
gwbridge:
  description: The bridge with its options. In check mode, as it would be after the run. Empty if it does not exist.
  returned: when the Engine answers
  type: dict
needs_drain:
  description: Whether the bridge differs on a member of a swarm, and can be replaced after a drain of the node.
  returned: when the Engine answers
  type: bool
saved_availability:
  description:
    - The availability of this node before an interrupted run of the role C(meshwork.swarm.host) or C(meshwork.swarm.engine) drained it.
      The next run of either role restores it. Empty if there is none.
  returned: when the Engine answers
  type: str
steps:
  description: The applied steps, or in check mode the planned ones, with the keys of RV(meshwork.swarm.services#module:steps).
  returned: always
  type: list
  elements: dict
"""

from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.apply_module import AnsibleModule
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.reconcile import run
from ansible_collections.meshwork.swarm.plugins.module_utils._networks.gwbridge.apply import GwbridgeWork, options


def main() -> None:
    """Run the module."""
    run(AnsibleModule(argument_spec=options(), supports_check_mode=True), GwbridgeWork)


if __name__ == "__main__":
    main()
