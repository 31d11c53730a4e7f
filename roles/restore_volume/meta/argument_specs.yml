# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
argument_specs:
  main:
    short_description: Restore a backup of volumes and folders
    version_added: 1.3.0
    description:
      - Restores a snapshot of a backup in C(swarm_backups), and keeps the data that it replaces.
    options:
      restore_volume_backup:
        description: The name of the backup in C(swarm_backups). Required.
        type: str
        default: ""
      restore_volume_node:
        description: The host of the inventory that gets the data and the service. By default, the node of the service.
        type: str
        default: ""
      restore_volume_snapshot:
        description: The ID of a snapshot, or V(latest).
        type: str
        default: latest
      restore_volume_test:
        description: Make a drill in place of a restore. Prefer the playbook C(drill).
        type: bool
        default: false
        version_added: 1.4.0
      restore_volume_test_command:
        description: A shell command that tests the restored data in a drill. By default, the C(test_command) of the backup.
        type: str
        default: ""
        version_added: 1.4.0
      restore_volume_empty:
        description: Load a dump into empty storage, and copy neither data nor settings from the current data folder.
        type: bool
        default: false
        version_added: 1.4.0
      restore_volume_leave_data:
        description: Allow a restore on another node, although the backup lacks some volumes of the service. Their files stay on the old node.
        type: bool
        default: false
        version_added: 1.4.0
      restore_volume_replaced:
        description:
          - Each restore keeps the old data in a folder C(replaced-TIME). Give this TIME to choose the data that C(undo_restore) brings back.
          - By default, the time of the last restore.
        type: str
        default: ""
        version_added: 1.5.0
      restore_volume_timeout:
        description: How long restic or the C(restore_command) can take, in seconds.
        type: int
        default: 3600
      restore_volume_wait_timeout:
        description: How long the service can take to stop and to start, in seconds.
        type: int
        default: 300
