#!/usr/bin/python
# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The module `_data_service`. Its code is in module_utils/_volume_transfer."""

from __future__ import annotations

DOCUMENTATION = r"""
module: _data_service
short_description: "Internal: Stop a service, and start it on the node that has its data"
version_added: 1.3.0
description:
  - Internal, for the roles P(meshwork.swarm.move_volume#role) and P(meshwork.swarm.restore_volume#role). Runs on a manager.
author:
  - The meshwork.swarm contributors (@meshwork)
extends_documentation_fragment:
  - meshwork.swarm.engine
  - meshwork.swarm.engine.changing
options:
  step:
    description: What to do.
    type: str
    default: plan_move
    choices: [plan_move, plan_restore, stop, start]
  service:
    description: The name of the service.
    type: str
    default: ""
  node:
    description: The ID of the node that gets the data. By default, the service stays where it is.
    type: str
    default: ""
  hosts:
    description: The hosts of the run by the IDs of their nodes.
    type: dict
    default: {}
"""

EXAMPLES = r"""
- name: Stop a service
  meshwork.swarm._data_service:
    step: stop
    service: db
"""

RETURN = r"""
target:
  description: The host that gets the data.
  returned: for a plan
  type: str
steps:
  description: The applied steps in their order. In check mode, the planned steps.
  returned: always
  type: list
  elements: dict
"""

from ansible_collections.meshwork.swarm.plugins.module_utils._core.reconcile import AnsibleModule, run
from ansible_collections.meshwork.swarm.plugins.module_utils._volume_transfer.apply_service import ServiceWork, options


def main() -> None:
    """Run the module."""
    run(AnsibleModule(argument_spec=options(), supports_check_mode=True), ServiceWork)


if __name__ == "__main__":
    main()
