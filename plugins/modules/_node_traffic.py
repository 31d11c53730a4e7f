#!/usr/bin/python
# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The module `_node_traffic`. Its code is in module_utils/_maintenance."""

from __future__ import annotations

DOCUMENTATION = r"""
module: _node_traffic
short_description: "Internal: Wait until the routing mesh and the overlay networks of a node answer"
version_added: 1.2.0
description:
  - For the role P(meshwork.swarm.maintenance#role). It runs on a manager first, and then on the node.
author:
  - The meshwork.swarm contributors (@meshwork)
extends_documentation_fragment:
  - meshwork.swarm.engine
  - meshwork.swarm.engine.reading
options:
  expected:
    description: What the module has returned on the manager.
    type: dict
  seconds:
    description: How long to wait.
    type: int
    default: 60
"""

EXAMPLES = r"""
- name: Wait until the routing mesh and the overlay networks of a node answer
  meshwork.swarm._node_traffic:
"""

RETURN = r"""
expected:
  description: The ports that answer on this manager, and the addresses of the nodes.
  returned: without O(expected)
  type: dict
problems:
  description: What still does not answer on this node.
  returned: with O(expected)
  type: list
  elements: str
"""

from ansible_collections.meshwork.swarm.plugins.module_utils._core.reconcile import AnsibleModule, run_reading
from ansible_collections.meshwork.swarm.plugins.module_utils._engine.client import argument_spec
from ansible_collections.meshwork.swarm.plugins.module_utils._maintenance.send_traffic import read_traffic


def main() -> None:
    """Run the module."""
    options = {**argument_spec(), "expected": {"type": "dict"}, "seconds": {"type": "int", "default": 60}}
    run_reading(AnsibleModule(argument_spec=options, supports_check_mode=True), read_traffic)


if __name__ == "__main__":
    main()
