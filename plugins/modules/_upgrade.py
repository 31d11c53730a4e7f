#!/usr/bin/python
# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The module `_upgrade`. Its code is in module_utils/_hosts/daemon."""

from __future__ import annotations

DOCUMENTATION = r"""
module: _upgrade
short_description: "Internal: Upgrade the packages of a host, and find out whether it must reboot"
description:
  - For the roles P(meshwork.swarm.upgrade#role) and P(meshwork.swarm.reboot#role).
author:
  - The meshwork.swarm contributors (@meshwork)
options:
  scope:
    description: The packages to upgrade.
    type: str
    choices: [all, engine, none]
    default: none
  reboot:
    description: When the role reboots the host.
    type: str
    choices: [always, needed, never]
    default: needed
  engine_version:
    description: The version of the packages of the Engine. If empty, the newest one.
    type: raw
    default: ""
  engine_packages:
    description: The packages of the Engine. By default the installed ones of the distribution or of Docker.
    type: list
    elements: str
    default: []
  engine_hold:
    description: Also upgrade the held packages of the Engine, and hold them again.
    type: bool
    default: false
  plan_only:
    description: Only update the package lists, and return the work.
    type: bool
    default: false
  package_timeout:
    description: How long each run of the package manager can take, in seconds.
    type: int
    default: 3600
"""

EXAMPLES = r"""
- name: Upgrade the packages of a host, and find out whether it must reboot
  meshwork.swarm._upgrade:
    scope: all
"""

RETURN = r"""
work:
  description: What the host needs, for the plan. Empty if nothing.
  returned: success
  type: str
action:
  description: V(reboot), V(restart) for Docker, or empty.
  returned: success
  type: str
restart_containerd:
  description: Whether containerd must restart before Docker.
  returned: success
  type: bool
packages:
  description: The new versions of packages, by name.
  returned: success
  type: dict
engine_version:
  description: The version of a new Engine.
  returned: success
  type: str
saved_availability:
  description: The availability that an interrupted run has saved.
  returned: success
  type: str
saved_node_id:
  description: The node to which it belongs.
  returned: success
  type: str
"""

from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.apply_module import AnsibleModule
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.reconcile import run
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.read_jumps import read_jumps
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.daemon.apply_upgrade import UpgradeWork


def main() -> None:
    """Run the module."""
    options = {
        "scope": {"type": "str", "choices": ["all", "engine", "none"], "default": "none"},
        "reboot": {"type": "str", "choices": ["always", "needed", "never"], "default": "needed"},
        "engine_version": {"type": "raw", "default": ""},
        "engine_packages": {"type": "list", "elements": "str", "default": []},
        "engine_hold": {"type": "bool", "default": False},
        "plan_only": {"type": "bool", "default": False},
        "package_timeout": {"type": "int", "default": 3600},
    }
    run(AnsibleModule(argument_spec=options, supports_check_mode=True), lambda module: UpgradeWork(module, read_jumps))


if __name__ == "__main__":
    main()
