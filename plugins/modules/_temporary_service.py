#!/usr/bin/python
# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The module `_temporary_service`. Its code is in module_utils/_volume_transfer/apply_temporary.py."""

from __future__ import annotations

DOCUMENTATION = r"""
module: _temporary_service
short_description: "Internal: Manage the temporary service of a restore"
version_added: 1.4.0
description:
  - Internal, for the role P(meshwork.swarm.restore_volume#role).
author:
  - The meshwork.swarm contributors (@meshwork)
extends_documentation_fragment:
  - meshwork.swarm.engine
  - meshwork.swarm.engine.changing
options:
  state:
    description: A task that loads the data, one that only creates the volumes, or none.
    type: str
    required: true
    choices: [loading, volumes, absent]
  plan:
    description: The record C(RestorePlan), as an earlier task has returned it.
    type: dict
    required: true
  prepared:
    description: The record C(Prepared), as an earlier task has returned it.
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
"""

EXAMPLES = r"""
- name: Manage the temporary service of a restore
  meshwork.swarm._temporary_service:
    state: absent
    plan: "{{ restore_volume_planned.plan }}"
"""

RETURN = r"""
steps:
  description: The applied steps in their order.
  returned: for a change
  type: list
  elements: dict
"""

from ansible_collections.meshwork.swarm.plugins.module_utils._core.reconcile import AnsibleModule, run
from ansible_collections.meshwork.swarm.plugins.module_utils._volume_transfer.apply_temporary import TemporaryWork, options


def main() -> None:
    """Run the module."""
    run(AnsibleModule(argument_spec=options(), supports_check_mode=True), TemporaryWork)


if __name__ == "__main__":
    main()
