#!/usr/bin/python
# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The module `_repair`. Its code is in module_utils/_diagnosis/repair."""

from __future__ import annotations

DOCUMENTATION = r"""
module: _repair
short_description: "Internal: Run the commands that repair a host"
description:
  - Runs the commands of findings of M(meshwork.swarm._diagnosis), all in one module run, without a shell.
  - If a command of a repair fails, the module reverts this repair with its O(repairs[].undo), and continues with the next one.
  - C(join-gossip) with addresses is no program. The module makes Docker call these nodes, through its network diagnostic server.
  - The role P(meshwork.swarm.mend#role) uses this module. It also tests whether a repair helped.
author:
  - The meshwork.swarm contributors (@meshwork)
attributes:
  check_mode:
    support: full
    description: Returns the steps, and runs no command.
  diff_mode:
    support: full
    description: Shows the commands.
  idempotent:
    support: none
    description: The module runs the commands each time. Only run it for findings of a new diagnosis.
options:
  repairs:
    description: The repairs in their order.
    type: list
    elements: dict
    required: true
    suboptions:
      name:
        description: The finding, for messages.
        type: str
        required: true
      commands:
        description: The commands. Each one is a list with a program and its arguments.
        type: list
        elements: list
        required: true
      undo:
        description: The commands that revert the repair.
        type: list
        elements: list
        default: []
"""

EXAMPLES = r"""
- name: Enable forwarding, as the diagnosis proposes
  meshwork.swarm._repair:
    repairs:
      - name: "F28 node2: net.ipv4.ip_forward"
        commands: [[sysctl, -w, net/ipv4/ip_forward=1]]
        undo: [[sysctl, -w, net/ipv4/ip_forward=0]]
"""

RETURN = r"""
failures:
  description: One message for each repair of which a command failed. These repairs were reverted.
  returned: when not in check mode
  type: list
  elements: str
steps:
  description: The applied steps, or in check mode the planned ones, with the keys of RV(meshwork.swarm.services#module:steps).
  returned: always
  type: list
  elements: dict
"""

from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.apply_module import AnsibleModule
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.reconcile import run
from ansible_collections.meshwork.swarm.plugins.module_utils._base.system.host import Host
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.repair.apply import OPTIONS, RepairWork, parse_repairs


def main() -> None:
    """Run the module."""
    module = AnsibleModule(argument_spec=dict(OPTIONS), supports_check_mode=True)
    run(module, lambda module: RepairWork(parse_repairs(module.params), Host()))


if __name__ == "__main__":
    main()
