#!/usr/bin/python
# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The module `_node_addresses`. Its code is in module_utils/_operations/swarm."""

from __future__ import annotations

DOCUMENTATION = r"""
module: _node_addresses
short_description: "Internal: Restart a node with other addresses"
description:
  - Runs on a worker or on the only manager, for the role P(meshwork.swarm.readdress#role).
  - Stops Docker, changes the addresses in the state of the swarm, and starts Docker. The node keeps its ID.
author:
  - The meshwork.swarm contributors (@meshwork)
extends_documentation_fragment:
  - meshwork.swarm.engine
  - meshwork.swarm.engine.changing
options:
  advertise_addr:
    description: The address at which the other nodes reach this one.
    type: str
  listen_addr:
    description: The address on which a manager listens.
    type: str
  data_path_addr:
    description: The address for container traffic.
    type: str
  manager_addr:
    description: The address and port of a manager, for a worker that knows only old ones.
    type: str
  unlock_key:
    description: The unlock key, for a manager with autolock.
    type: str
"""

EXAMPLES = r"""
- name: Restart the node with its new address
  meshwork.swarm._node_addresses:
    advertise_addr: 192.0.2.23
"""

RETURN = r"""
steps:
  description: The applied steps in their order. In check mode, the planned steps.
  returned: always
  type: list
  elements: dict
"""

from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.apply_module import AnsibleModule
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.reconcile import run
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.swarm.apply_node_addresses import NodeAddressesWork, options


def main() -> None:
    """Run the module."""
    run(AnsibleModule(argument_spec=options(), supports_check_mode=True), NodeAddressesWork)


if __name__ == "__main__":
    main()
