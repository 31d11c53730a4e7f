# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - >-
    The variable ``swarm_backups`` and the role ``volume_backups`` back up volumes, folders and the output of a command with restic and a
    systemd timer. ``doctor`` shows the age of each backup, and fails if one is overdue or has failed.
  - The playbook and role ``restore_volume`` restore a snapshot, also onto another node, and keep the data that they replace.
  - The playbook and role ``move_volume`` move a service with its local data to another node. ``remove_node`` names it as the fix.
