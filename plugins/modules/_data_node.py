#!/usr/bin/python
# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The module `_data_node`. Its code is in module_utils/_volume_transfer."""

from __future__ import annotations

DOCUMENTATION = r"""
module: _data_node
short_description: "Internal: Copy, restore and replace the data of a node"
version_added: 1.3.0
description:
  - Internal, for the roles P(meshwork.swarm.move_volume#role) and P(meshwork.swarm.restore_volume#role).
author:
  - The meshwork.swarm contributors (@meshwork)
extends_documentation_fragment:
  - meshwork.swarm.engine
  - meshwork.swarm.engine.changing
options:
  step:
    description: What to do.
    type: str
    default: measure
    choices: [measure, check, find, pack, receive, unpack, download, swap, load, clean]
  service:
    description: The name of the service.
    type: str
    default: ""
  node:
    description: The ID of the node that gets the data.
    type: str
    default: ""
  data:
    description: The volumes and folders, as the previous step has returned them.
    type: list
    elements: dict
    default: []
  needs:
    description: The paths that a task of the service needs.
    type: list
    elements: str
    default: []
  stops:
    description: Whether the run stops the service.
    type: bool
    default: true
  backup:
    description: The name of the backup.
    type: str
    default: ""
  snapshot:
    description: The ID of the snapshot.
    type: str
    default: latest
  owner:
    description: The ID of the user who copies the archives.
    type: int
    default: 0
  copy_timeout:
    description: How long the programs of a step can take, in seconds.
    type: int
    default: 3600
"""

EXAMPLES = r"""
- name: Find the latest snapshot
  meshwork.swarm._data_node:
    step: find
    backup: db
"""

RETURN = r"""
kept:
  description: The paths of the data that was replaced.
  returned: for the steps swap and load
  type: list
  elements: str
steps:
  description: The applied steps in their order. In check mode, the planned steps.
  returned: always
  type: list
  elements: dict
"""

from ansible_collections.meshwork.swarm.plugins.module_utils._core.reconcile import AnsibleModule, run
from ansible_collections.meshwork.swarm.plugins.module_utils._volume_transfer.apply_node import NodeWork, options


def main() -> None:
    """Run the module."""
    run(AnsibleModule(argument_spec=options(), supports_check_mode=True), NodeWork)


if __name__ == "__main__":
    main()
