#!/usr/bin/python
# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The module `_floating`. Its code is in module_utils/_hosts/floating_addresses."""

from __future__ import annotations

DOCUMENTATION = r"""
module: _floating
short_description: "Internal: Configure or read the floating addresses of a host"
description:
  - Internal module of the role P(meshwork.swarm.floating#role).
author:
  - The meshwork.swarm contributors (@meshwork)
options:
  addresses:
    description:
      - The addresses that move between the hosts that have them in this list. An empty list removes all of them.
    type: list
    elements: dict
    suboptions:
      address:
        description: A free IPv4 address, without a prefix length.
        type: str
        required: true
      service:
        description: Only a node with a healthy task of this service takes the address. By default, its routing mesh must answer.
        type: str
      port:
        description: The TCP port that must answer on the host. By default, any port of the routing mesh counts.
        type: int
      interface:
        description: The interface that gets the address. By default, the one whose subnet contains it.
        type: str
      router_id:
        description: The ID of the virtual router of VRRP, from 1 to 255. By default, the last number of the address.
        type: int
  shared:
    description: For each address, its C(hosts) with their own addresses, and whether they are the C(edge).
    type: dict
    default: {}
  host:
    description: The name of this host in O(shared).
    type: str
    default: ""
  drained:
    description: Whether the node is drained, and takes no address.
    type: bool
    default: false
  program:
    description: The source of the program that runs keepalived.
    type: str
    default: ""
  start:
    description: Whether to start or restart the unit.
    type: bool
    default: true
  seconds:
    description: Without O(addresses), the module only reads. It waits this long for a host that fails its check.
    type: int
    default: 0
"""

EXAMPLES = r"""
- name: Remove the floating addresses
  meshwork.swarm._floating:
    addresses: []
"""

RETURN = r"""
steps:
  description: The applied steps in their order. In check mode, the planned steps.
  returned: with O(addresses)
  type: list
  elements: dict
missing_packages:
  description: The packages to install before the unit can start.
  returned: with O(addresses)
  type: list
  elements: str
addresses:
  description: For each address, whether this host has it, and why it cannot take it.
  returned: without O(addresses)
  type: dict
"""

from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.apply_module import AnsibleModule, run_reading
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.reconcile import run
from ansible_collections.meshwork.swarm.plugins.module_utils._base.system.host import Host
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.floating_addresses.apply import FloatingWork, options, settled


def main() -> None:
    """Run the module."""
    module = AnsibleModule(argument_spec=options(), supports_check_mode=True)
    if module.params["addresses"] is None:
        run_reading(module, lambda _module: {"addresses": settled(Host(), module.params["seconds"])})
    else:
        run(module, FloatingWork)


if __name__ == "__main__":
    main()
