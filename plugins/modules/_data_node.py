#!/usr/bin/python
# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The module `_data_node`. Its code is in module_utils/_backups/restore_and_move/apply_node_steps.py."""

from __future__ import annotations

DOCUMENTATION = r"""
module: _data_node
short_description: "Internal: Save, restore or move the data on a host"
description:
  - Internal, for the roles P(meshwork.swarm.move_volume#role) and P(meshwork.swarm.restore_volume#role), and for the playbook
    C(backup_volume).
author:
  - The meshwork.swarm contributors (@meshwork)
options:
  step:
    description: What to do.
    type: str
    required: true
    choices:
      [back_up, check, check_lost_node, clean, confirm, finish, load, pack, plan, prepare, read, receive, replace, revert,
       snapshots, unpack, validate]
  purpose:
    description: The operation to which the step belongs.
    type: str
    default: restore
    choices: [restore, drill, undo, move]
  backups:
    description: The names of backups of this host.
    type: list
    elements: str
    default: []
  request:
    description: The record C(RestoreRequest).
    type: dict
  location:
    description: The record C(Location).
    type: dict
  plan:
    description: The record C(RestorePlan) or C(MovePlan).
    type: dict
  prepared:
    description: The record C(Prepared).
    type: dict
  switch:
    description: The record C(Switch).
    type: dict
  test_command:
    description: The command that judges a drill, in place of that of the backup.
    type: list
    elements: str
    default: []
  owner:
    description: The ID of the user who copies the archives of a move.
    type: int
    default: 0
  seconds:
    description: How long the programs of the step can take.
    type: int
    default: 3600
  wait_timeout:
    description: How long a task can take to become ready, in seconds.
    type: int
    default: 300
"""

EXAMPLES = r"""
- name: List the snapshots of a backup
  meshwork.swarm._data_node:
    step: snapshots
    backups: [db]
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

from ansible_collections.meshwork.swarm.plugins.module_utils._backups.restore_and_move.apply_node_steps import options, run_module
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.apply_module import AnsibleModule


def main() -> None:
    """Run the module."""
    run_module(AnsibleModule(argument_spec=options(), supports_check_mode=True))


if __name__ == "__main__":
    main()
