# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
options:
  backup_volume_backup:
    description: The name of an entry of C(swarm_backups). By default, all entries are saved.
    type: str
    default: ""
    version_added: 1.5.0
