#!/usr/bin/python
# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The module `_rebalance`. Its code is in module_utils/_operations/maintenance."""

from __future__ import annotations

DOCUMENTATION = r"""
module: _rebalance
short_description: "Internal: Spread the tasks of services evenly"
description:
  - Runs on a manager, for the role P(meshwork.swarm.rebalance#role).
author:
  - The meshwork.swarm contributors (@meshwork)
extends_documentation_fragment:
  - meshwork.swarm.engine
  - meshwork.swarm.engine.changing
options:
  require_healthcheck:
    description: Move only services with a health check.
    type: bool
    default: true
  storage:
    description: What the nodes know about their mounts, by node ID.
    type: dict
    default: {}
"""

EXAMPLES = r"""
- name: Spread the tasks of services evenly
  meshwork.swarm._rebalance:
"""

RETURN = r"""
summary:
  description: The moves, and the services that stay, with the reason.
  returned: success
  type: list
  elements: str
steps:
  description: The applied steps in their order. In check mode, the planned steps.
  returned: always
  type: list
  elements: dict
"""

from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.apply_module import AnsibleModule
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.reconcile import run
from ansible_collections.meshwork.swarm.plugins.module_utils._base.engine.client import argument_spec, wait_option
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.maintenance.apply_rebalance import RebalanceWork


def main() -> None:
    """Run the module."""
    options = {**argument_spec(), **wait_option(), "require_healthcheck": {"type": "bool", "default": True}}
    options["storage"] = {"type": "dict", "default": {}}
    run(AnsibleModule(argument_spec=options, supports_check_mode=True), RebalanceWork)


if __name__ == "__main__":
    main()
