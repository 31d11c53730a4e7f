# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The module `_config_users`. Its code is in module_utils/_operations/network_replacement."""

from __future__ import annotations

DOCUMENTATION = r"""
module: _config_users
short_description: "Internal: Stop and start the services whose config-only network is replaced"
description:
  - Internal, for the role networks.
author:
  - The meshwork.swarm contributors (@meshwork)
extends_documentation_fragment:
  - meshwork.swarm.engine
  - meshwork.swarm.engine.changing
options:
  step:
    description: V(stop) runs before the hosts replace the networks, and V(start) afterwards.
    type: str
    choices: [stop, start]
    required: true
  configs:
    description: The config-only networks, each with C(name), C(replace), and the IDs of the C(nodes) that replace it.
    type: list
    elements: dict
    required: true
  absent_services:
    description: The services that the run removes later. They stay stopped.
    type: list
    elements: str
    default: []
  absent_stacks:
    description: The same for stacks.
    type: list
    elements: str
    default: []
  failing:
    description: The services for whose tasks V(start) does not wait.
    type: list
    elements: str
    default: []
"""

EXAMPLES = r"""
- name: Start the services of an interrupted run
  meshwork.swarm._config_users:
    step: start
    configs:
      - {name: lan-config, replace: rolling}
"""

RETURN = r"""
steps:
  description: The applied steps in their order. In check mode, the planned steps.
  returned: always
  type: list
  elements: dict
failing:
  description: The services that did not run all their tasks before V(stop).
  returned: always
  type: list
  elements: str
"""

from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.apply_module import AnsibleModule
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.reconcile import run
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.network_replacement.apply_config_users import (
    ConfigUsersWork,
    options,
)


def main() -> None:
    """Run the module."""
    run(AnsibleModule(argument_spec=options(), supports_check_mode=True), ConfigUsersWork)


if __name__ == "__main__":
    main()
