#!/usr/bin/python
# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The module `_ingress_bypass`. Its code is in module_utils/_operations/ingress."""

from __future__ import annotations

DOCUMENTATION = r"""
module: _ingress_bypass
short_description: "Internal: Forward published ports while the ingress network is replaced"
description:
  - Runs on each node, for the role P(meshwork.swarm.ingress#role).
  - Starts a container on the overlay networks of the services, and sends the published ports of the node through it with iptables.
author:
  - The meshwork.swarm contributors (@meshwork)
extends_documentation_fragment:
  - meshwork.swarm.engine
  - meshwork.swarm.engine.changing
options:
  state:
    description: V(absent) waits until the routing mesh answers on this node. Then it removes the rules, the container and its image.
    type: str
    choices: [present, absent]
    default: present
  routes:
    description: The published ports with their services, as M(meshwork.swarm.ingress_network) returns them to the role.
    type: list
    elements: dict
    default: []
"""

EXAMPLES = r"""
- name: Remove the bypass
  meshwork.swarm._ingress_bypass:
    state: absent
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
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.ingress.apply_node import BypassWork, options


def main() -> None:
    """Run the module."""
    run(AnsibleModule(argument_spec=options(), supports_check_mode=True), BypassWork)


if __name__ == "__main__":
    main()
