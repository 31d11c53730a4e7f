#!/usr/bin/python
# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The module `_switch_data`. Its code is in module_utils/_volume_transfer/apply_switch.py."""

from __future__ import annotations

DOCUMENTATION = r"""
module: _switch_data
short_description: "Internal: Put new data in place, or take that back"
version_added: 1.4.0
description:
  - Internal, for the roles P(meshwork.swarm.move_volume#role) and P(meshwork.swarm.restore_volume#role).
author:
  - The meshwork.swarm contributors (@meshwork)
extends_documentation_fragment:
  - meshwork.swarm.engine.locking
options:
  step:
    description: What to do.
    type: str
    required: true
    choices: [read, replace, revert, confirm]
  seconds:
    description: How long the programs of the step can take.
    type: int
    default: 3600
  switch:
    description: The record C(Switch), as an earlier task has returned it.
    type: dict
"""

EXAMPLES = r"""
- name: Put new data in place, or take that back
  meshwork.swarm._switch_data:
    step: replace
    switch: "{{ move_volume_planned.plan.switch }}"
"""

RETURN = r"""
lines:
  description: The text for the user.
  returned: if there is any
  type: list
  elements: str
steps:
  description: The applied steps in their order.
  returned: for a change
  type: list
  elements: dict
"""

from ansible_collections.meshwork.swarm.plugins.module_utils._core.reconcile import AnsibleModule
from ansible_collections.meshwork.swarm.plugins.module_utils._volume_transfer.apply_switch import options, run_module


def main() -> None:
    """Run the module."""
    run_module(AnsibleModule(argument_spec=options(), supports_check_mode=True))


if __name__ == "__main__":
    main()
