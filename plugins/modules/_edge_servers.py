#!/usr/bin/python
# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The module `_edge_servers`. Its code is in module_utils/_hosts/haproxy."""

from __future__ import annotations

DOCUMENTATION = r"""
module: _edge_servers
short_description: "Internal: Take nodes out of HAProxy, or back"
description:
  - For the role P(meshwork.swarm.maintenance#role). Without a running HAProxy of the role P(meshwork.swarm.edge#role), it does nothing.
author:
  - The meshwork.swarm contributors (@meshwork)
options:
  names:
    description: The hostnames and IDs of the nodes.
    type: list
    elements: str
    required: true
  state:
    description: With V(maint), HAProxy sends no new connections to the nodes. The module waits up to 30 seconds for the current ones.
    type: str
    choices: [maint, ready]
    default: ready
"""

EXAMPLES = r"""
- name: Take nodes out of HAProxy, or back
  meshwork.swarm._edge_servers:
    names: [node2]
    state: maint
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
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.haproxy.apply import ServersWork


def main() -> None:
    """Run the module."""
    options = {
        "names": {"type": "list", "elements": "str", "required": True},
        "state": {"type": "str", "choices": ["maint", "ready"], "default": "ready"},
    }
    run(AnsibleModule(argument_spec=options, supports_check_mode=True), ServersWork)


if __name__ == "__main__":
    main()
