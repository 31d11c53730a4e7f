#!/usr/bin/python
# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The module `_backup_now`. Its code is in module_utils/_volume_backups/apply_now.py."""

from __future__ import annotations

DOCUMENTATION = r"""
module: _backup_now
short_description: "Internal: Make backups now"
version_added: 1.5.0
description:
  - Internal, for the playbook C(backup_volume).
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
- name: Make backups now
  meshwork.swarm._backup_now:
    backups: [db]
"""

RETURN = r"""
attempts:
  description: The snapshot or the error of each backup whose data is on this host.
  returned: success
  type: list
  elements: dict
"""

from ansible_collections.meshwork.swarm.plugins.module_utils._core.reconcile import AnsibleModule, run_reading
from ansible_collections.meshwork.swarm.plugins.module_utils._volume_backups.apply_now import back_up_now
from ansible_collections.meshwork.swarm.plugins.module_utils._volume_backups.read_snapshots import options


def main() -> None:
    """Run the module."""
    # a backup has its own lock, and that of the host would make deploys wait
    run_reading(AnsibleModule(argument_spec=options(), supports_check_mode=True), back_up_now)


if __name__ == "__main__":
    main()
