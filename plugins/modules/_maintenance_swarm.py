# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The module `_maintenance_swarm`. Its code is in module_utils/_operations/maintenance."""

from __future__ import annotations

DOCUMENTATION = r"""
module: _maintenance_swarm
short_description: "Internal: Note what runs in the swarm, or wait until it is back"
description:
  - Runs on a manager, for the role P(meshwork.swarm.maintenance#role).
author:
  - The meshwork.swarm contributors (@meshwork)
extends_documentation_fragment:
  - meshwork.swarm.engine
  - meshwork.swarm.engine.reading
options:
  step:
    description: V(note) notes the services, V(ready) waits for the nodes, and V(services) waits for what was noted.
    type: str
    choices: ["note", "ready", "services"]
    default: note
  nodes:
    description: The IDs of the nodes that go, or that are back.
    type: list
    elements: str
    default: []
  resumed:
    description: The IDs of the nodes that the run returns to service after an interrupted one.
    type: list
    elements: str
    default: []
  notes:
    description: The services of earlier notes.
    type: list
    elements: dict
    default: []
  storage:
    description: What the nodes know about their mounts, by node ID.
    type: dict
    default: {}
  seconds:
    description: How long to wait.
    type: int
    default: 60
"""

EXAMPLES = r"""
- name: Note what runs in the swarm, or wait until it is back
  meshwork.swarm._maintenance_swarm:
    step: note
"""

RETURN = r"""
problems:
  description: Why the nodes must not go, or what is still missing.
  returned: success
  type: list
nodes:
  description: The nodes of the swarm.
  returned: success
  type: list
services:
  description: The note.
  returned: for V(note)
  type: dict
published:
  description: The TCP ports of the routing mesh.
  returned: for V(note) and V(ready)
  type: list
host_ports:
  description: The TCP ports that global services publish in host mode.
  returned: for V(note) and V(ready)
  type: list
held:
  description: Whether a service has temporary constraints that keep it with its data.
  returned: for V(services)
  type: bool
together:
  description: The IDs of the nodes of each service that has local data on several nodes.
  returned: for V(note)
  type: list
down:
  description: The IDs of the nodes that are down.
  returned: for V(ready)
  type: list
expected:
  description: What answers on this manager.
  returned: for V(ready), and for V(note) without O(nodes)
  type: dict
"""

from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.apply_module import AnsibleModule, run_reading
from ansible_collections.meshwork.swarm.plugins.module_utils._base.engine.client import argument_spec
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.maintenance.read_swarm import read_step


def main() -> None:
    """Run the module."""
    options = {
        **argument_spec(),
        "step": {"type": "str", "choices": ["note", "ready", "services"], "default": "note"},
        "nodes": {"type": "list", "elements": "str", "default": []},
        "resumed": {"type": "list", "elements": "str", "default": []},
        "notes": {"type": "list", "elements": "dict", "default": []},
        "storage": {"type": "dict", "default": {}},
        "seconds": {"type": "int", "default": 60},
    }
    run_reading(AnsibleModule(argument_spec=options, supports_check_mode=True), read_step)


if __name__ == "__main__":
    main()
