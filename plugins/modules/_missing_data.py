#!/usr/bin/python
# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The module `_missing_data`. Its code is in module_utils/_volume_transfer/apply_missing_data.py."""

from __future__ import annotations

DOCUMENTATION = r"""
module: _missing_data
short_description: "Internal: Stop the services whose data a restored manager lacks"
version_added: 1.5.0
description:
  - Internal, for the role P(meshwork.swarm.restore#role).
author:
  - The meshwork.swarm contributors (@meshwork)
extends_documentation_fragment:
  - meshwork.swarm.engine
  - meshwork.swarm.engine.changing
options:
  step:
    description: Note the volumes before the restore, hold the services after it, or admit clients again.
    type: str
    required: true
    choices: [note, hold, admit]
  note:
    description: The result of the step V(note).
    type: dict
  nodes:
    description: The nodes in the manifest of the archive.
    type: list
    elements: dict
    default: []
"""

EXAMPLES = r"""
- name: Stop the services whose data a restored manager lacks
  meshwork.swarm._missing_data:
    step: note
"""

RETURN = r"""
steps:
  description: The applied steps in their order.
  returned: for a change
  type: list
  elements: dict
"""

from ansible_collections.meshwork.swarm.plugins.module_utils._core.reconcile import AnsibleModule
from ansible_collections.meshwork.swarm.plugins.module_utils._volume_transfer.apply_missing_data import options, run_module


def main() -> None:
    """Run the module."""
    run_module(AnsibleModule(argument_spec=options(), supports_check_mode=True))


if __name__ == "__main__":
    main()
