#!/usr/bin/python
# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The module `_data_manager`. Its code is in module_utils/_backups/restore_and_move/apply_manager_steps.py."""

from __future__ import annotations

DOCUMENTATION = r"""
module: _data_manager
short_description: "Internal: Find, stop or start a service with data"
description:
  - Internal, for the roles that restore or move data, and for the role P(meshwork.swarm.restore#role).
author:
  - The meshwork.swarm contributors (@meshwork)
extends_documentation_fragment:
  - meshwork.swarm.engine
  - meshwork.swarm.engine.changing
options:
  step:
    description: What to do.
    type: str
    required: true
    choices: [admit, first_start, hold, jobs, locate, note, service, temporary]
  state:
    description:
      - With V(service), whether the service is stopped, or runs on the new or the old data.
      - With V(temporary), a task that loads the data, one that only creates the volumes, or none.
    type: str
    choices: [stopped, new, old, loading, volumes, absent]
  backups:
    description: The service of each backup with C(restore_on_create).
    type: dict
    default: {}
  undecided:
    description: The service of each backup without a value for C(restore_on_create).
    type: dict
    default: {}
  request:
    description: The record C(LocationRequest).
    type: dict
  switch:
    description: The record C(Switch).
    type: dict
  plan:
    description: The record C(RestorePlan).
    type: dict
  prepared:
    description: The record C(Prepared).
    type: dict
    default: {}
  registries:
    description: The credentials of the registries.
    type: list
    elements: dict
    default: []
    suboptions:
      server: {description: The registry., type: str, required: true}
      username: {description: The user., type: str}
      password: {description: The password., type: str}
      identity_token: {description: A token in place of both., type: str}
      resend: {description: Not used here., type: bool, default: false}
  note:
    description: The result of the step V(note).
    type: dict
  moved:
    description: The ID of the node that has got the data of a service after the backup, by service.
    type: dict
    default: {}
  nodes:
    description: The nodes in the manifest of the archive of a swarm.
    type: list
    elements: dict
    default: []
"""

EXAMPLES = r"""
- name: Start the services that have awaited their restore
  meshwork.swarm._data_manager:
    step: first_start
    backups: {db: shop_db}
"""

RETURN = r"""
steps:
  description: The applied steps in their order.
  returned: for a change
  type: list
  elements: dict
"""

from ansible_collections.meshwork.swarm.plugins.module_utils._backups.restore_and_move.apply_manager_steps import options, run_module
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.apply_module import AnsibleModule


def main() -> None:
    """Run the module."""
    run_module(AnsibleModule(argument_spec=options(), supports_check_mode=True))


if __name__ == "__main__":
    main()
