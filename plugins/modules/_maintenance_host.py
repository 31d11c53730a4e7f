# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The module `_maintenance_host`. Its code is in module_utils/_operations/maintenance."""

from __future__ import annotations

DOCUMENTATION = r"""
module: _maintenance_host
short_description: "Internal: Note what runs on a host, or wait until it is back"
description:
  - Runs on the host of a node, for the role P(meshwork.swarm.maintenance#role).
author:
  - The meshwork.swarm contributors (@meshwork)
extends_documentation_fragment:
  - meshwork.swarm.engine
  - meshwork.swarm.engine.reading
options:
  step:
    description:
      V(read) reads the host, V(save) stores a note, V(route) adds routes, V(mesh), V(overlays) and V(back) wait,
      and V(forget) deletes what was stored.
    type: str
    choices: ["read", "save", "route", "mesh", "overlays", "back", "forget"]
    default: read
  node_id:
    description: The ID of the node.
    type: str
    default: ""
  availability:
    description: The availability that the node gets back.
    type: str
    default: ""
  services:
    description: The note of the services, to store it.
    type: dict
    default: {}
  ports:
    description: The TCP ports of the routing mesh.
    type: list
    elements: int
    default: []
  host_ports:
    description: The TCP ports that global services publish in host mode.
    type: list
    elements: int
    default: []
  only_noted_ports:
    description: Of the ports in O(expected), wait only for those that answered on this host before.
    type: bool
    default: false
  containers:
    description: The containers to wait for, in place of the stored note.
    type: list
    elements: dict
  expected:
    description: What answers on a manager.
    type: dict
  silent:
    description: The overlay networks that did not answer before. Without this list, V(save) finds them.
    type: list
    elements: str
  destinations:
    description: The addresses for which to read the source address.
    type: list
    elements: str
    default: []
  sources:
    description: The source address to set for each destination.
    type: dict
    default: {}
  keep_note:
    description: Delete only the saved availability.
    type: bool
    default: false
  seconds:
    description: How long to wait.
    type: int
    default: 60
"""

EXAMPLES = r"""
- name: Note what runs on a host, or wait until it is back
  meshwork.swarm._maintenance_host:
    step: read
"""

RETURN = r"""
problems:
  description: What is still missing.
  returned: for V(mesh), V(overlays) and V(back)
  type: list
acted:
  description: Whether the module has written or deleted a file, added a route, or started a container.
  returned: for V(save), V(route), V(back) and V(forget)
  type: bool
containers:
  description: The standalone containers that run.
  returned: for V(read)
  type: list
storage:
  description: What the host knows about its mounts.
  returned: for V(read), if Docker runs
  type: dict
saved_availability:
  description: The availability that an interrupted run has saved.
  returned: for V(read)
  type: str
saved_node_id:
  description: The node to which it belongs.
  returned: for V(read)
  type: str
floating:
  description: The floating addresses that are on this host.
  returned: for V(read), if the host shares any
  type: list
foreign_addresses:
  description: The virtual addresses of another keepalived, each with its file.
  returned: for V(read)
  type: dict
interfaces:
  description: The addresses of each interface.
  returned: for V(read)
  type: dict
sources:
  description: The source address of the route to each destination.
  returned: for V(read)
  type: dict
silent:
  description: The overlay networks on which no other node answers.
  returned: for V(read) and V(save)
  type: list
noted:
  description: Whether an earlier run has left a note.
  returned: for V(read)
  type: bool
noted_node_id:
  description: The node of this note.
  returned: for V(read)
  type: str
waits:
  description: Whether tasks or containers wait until the node is active.
  returned: for V(mesh)
  type: bool
services:
  description: The stored note of the services.
  returned: for V(back)
  type: dict
"""

from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.apply_module import AnsibleModule, run_reading
from ansible_collections.meshwork.swarm.plugins.module_utils._base.engine.client import argument_spec
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.maintenance.apply_host import HostStep


def main() -> None:
    """Run the module."""
    options = {
        **argument_spec(),
        "step": {"type": "str", "choices": ["read", "save", "route", "mesh", "overlays", "back", "forget"], "default": "read"},
        "node_id": {"type": "str", "default": ""},
        "availability": {"type": "str", "default": ""},
        "services": {"type": "dict", "default": {}},
        "ports": {"type": "list", "elements": "int", "default": []},
        "host_ports": {"type": "list", "elements": "int", "default": []},
        "only_noted_ports": {"type": "bool", "default": False},
        "containers": {"type": "list", "elements": "dict"},
        "expected": {"type": "dict"},
        "silent": {"type": "list", "elements": "str"},
        "destinations": {"type": "list", "elements": "str", "default": []},
        "sources": {"type": "dict", "default": {}},
        "keep_note": {"type": "bool", "default": False},
        "seconds": {"type": "int", "default": 60},
    }
    run_reading(AnsibleModule(argument_spec=options, supports_check_mode=True), lambda module: HostStep(module).run())


if __name__ == "__main__":
    main()
