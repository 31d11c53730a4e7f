#!/usr/bin/python
# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The module `_snapshots`. Its code is in module_utils/_volume_backups/read_snapshots.py."""

from __future__ import annotations

DOCUMENTATION = r"""
module: _snapshots
short_description: "Internal: List the snapshots of backups"
version_added: 1.4.0
description:
  - Internal, for the role P(meshwork.swarm.restore_volume#role).
author:
  - The meshwork.swarm contributors (@meshwork)
options:
  backups:
    description: The names of backups of this host.
    type: list
    elements: str
    default: []
"""

EXAMPLES = r"""
- name: List the snapshots of backups
  meshwork.swarm._snapshots:
    backups: [db]
"""

RETURN = r"""
lines:
  description: The text for the user.
  returned: if there is any
  type: list
  elements: str
saved:
  description: The backups that have a snapshot.
  returned: success
  type: list
  elements: str
"""

from ansible_collections.meshwork.swarm.plugins.module_utils._core.reconcile import AnsibleModule, run_reading
from ansible_collections.meshwork.swarm.plugins.module_utils._volume_backups.read_snapshots import options, read_snapshots


def main() -> None:
    """Run the module."""
    run_reading(AnsibleModule(argument_spec=options(), supports_check_mode=True), read_snapshots)


if __name__ == "__main__":
    main()
