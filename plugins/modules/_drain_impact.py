# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The module `_drain_impact`. Its code is in module_utils/_operations/maintenance."""

from __future__ import annotations

DOCUMENTATION = r"""
module: _drain_impact
short_description: "Internal: Read what users notice if nodes are drained"
description:
  - Runs on a manager, for the plans of the roles that drain nodes.
author:
  - The meshwork.swarm contributors (@meshwork)
extends_documentation_fragment:
  - meshwork.swarm.engine
  - meshwork.swarm.engine.reading
options:
  batches:
    description: The IDs of the nodes, with one list for those that go together.
    type: list
    elements: list
    default: []
  undrained:
    description: The IDs of those on which Docker restarts without a drain.
    type: list
    elements: str
    default: []
  resumed:
    description: The IDs of the nodes that the run returns to service after an interrupted one.
    type: list
    elements: str
    default: []
  away:
    description: Whether the nodes return.
    type: str
    choices: ["restart", "rejoin", "removal"]
    default: restart
  accept_data_loss:
    description: The services that may lose their local data.
    type: list
    elements: str
    default: []
  allow_interruption:
    description: Whether tasks may move although their registry has lost their build.
    type: bool
    default: false
  storage:
    description: What the nodes know about their mounts, by node ID.
    type: dict
    default: {}
"""

EXAMPLES = r"""
- name: Read what users notice if nodes are drained
  meshwork.swarm._drain_impact:
    batches: [[mbtdnq2wxu8la1tjft5kqa6ij]]
"""

RETURN = r"""
downtimes:
  description: One line for each service that cannot move without a gap.
  returned: success
  type: list
remaining:
  description: The note of what must run after the removal.
  returned: for a removal
  type: dict
problems:
  description: Why the nodes must not go now.
  returned: success
  type: list
"""

from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.apply_module import AnsibleModule, run_reading
from ansible_collections.meshwork.swarm.plugins.module_utils._base.engine.client import argument_spec
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.maintenance.read_swarm import read_impact


def main() -> None:
    """Run the module."""
    options = {
        **argument_spec(),
        "batches": {"type": "list", "elements": "list", "default": []},
        "undrained": {"type": "list", "elements": "str", "default": []},
        "resumed": {"type": "list", "elements": "str", "default": []},
        "away": {"type": "str", "choices": ["restart", "rejoin", "removal"], "default": "restart"},
        "accept_data_loss": {"type": "list", "elements": "str", "default": []},
        "allow_interruption": {"type": "bool", "default": False},
        "storage": {"type": "dict", "default": {}},
    }
    run_reading(AnsibleModule(argument_spec=options, supports_check_mode=True), read_impact)


if __name__ == "__main__":
    main()
