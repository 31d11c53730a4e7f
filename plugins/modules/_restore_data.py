#!/usr/bin/python
# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The module `_restore_data`. Its code is in module_utils/_volume_transfer/apply_restore.py."""

from __future__ import annotations

DOCUMENTATION = r"""
module: _restore_data
short_description: "Internal: Build the data of a snapshot beside the current data"
version_added: 1.4.0
description:
  - Internal, for the role P(meshwork.swarm.restore_volume#role).
author:
  - The meshwork.swarm contributors (@meshwork)
extends_documentation_fragment:
  - meshwork.swarm.engine.locking
options:
  step:
    description: What to do.
    type: str
    required: true
    choices: [check_lost_node, plan, prepare, prove, load, finish, clean]
  seconds:
    description: How long the programs of the step can take.
    type: int
    default: 3600
  request:
    description: The record C(RestoreRequest), as an earlier task has returned it.
    type: dict
    required: true
  location:
    description: The record C(Location), as an earlier task has returned it.
    type: dict
  plan:
    description: The record C(RestorePlan), as an earlier task has returned it.
    type: dict
  prepared:
    description: The record C(Prepared), as an earlier task has returned it.
    type: dict
  test_command:
    description: The command that judges a drill, in place of that of the backup.
    type: list
    elements: str
    default: []
  wait_timeout:
    description: How long a task can take to become ready, in seconds.
    type: int
    default: 300
"""

EXAMPLES = r"""
- name: Build the data of a snapshot beside the current data
  meshwork.swarm._restore_data:
    step: prepare
    request: "{{ move_volume_request.restore }}"
    plan: "{{ restore_volume_planned.plan }}"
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
from ansible_collections.meshwork.swarm.plugins.module_utils._volume_transfer.apply_restore import options, run_module


def main() -> None:
    """Run the module."""
    run_module(AnsibleModule(argument_spec=options(), supports_check_mode=True))


if __name__ == "__main__":
    main()
