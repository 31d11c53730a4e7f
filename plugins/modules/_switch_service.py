#!/usr/bin/python
# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The module `_switch_service`. Its code is in module_utils/_volume_transfer/apply_service.py."""

from __future__ import annotations

DOCUMENTATION = r"""
module: _switch_service
short_description: "Internal: Stop a service, or start it on its new or its old data"
version_added: 1.4.0
description:
  - Internal, for the roles P(meshwork.swarm.move_volume#role) and P(meshwork.swarm.restore_volume#role).
author:
  - The meshwork.swarm contributors (@meshwork)
extends_documentation_fragment:
  - meshwork.swarm.engine
  - meshwork.swarm.engine.changing
options:
  state:
    description: Stopped, or running on the new or the old data.
    type: str
    required: true
    choices: [stopped, new, old]
  switch:
    description: The record C(Switch), as an earlier task has returned it.
    type: dict
    required: true
"""

EXAMPLES = r"""
- name: Stop a service, or start it on its new or its old data
  meshwork.swarm._switch_service:
    state: stopped
    switch: "{{ move_volume_planned.plan.switch }}"
"""

RETURN = r"""
steps:
  description: The applied steps in their order.
  returned: for a change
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
