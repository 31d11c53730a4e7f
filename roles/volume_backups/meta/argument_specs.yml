# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
argument_specs:
  main:
    short_description: Back up volumes and folders with restic
    version_added: 1.3.0
    description:
      - Installs restic, and a systemd timer for each backup. Changes nothing on a host if O(volume_backups_list) is empty.
    options:
      volume_backups_list:
        aliases: [swarm_backups]
        description:
          - The backups of the host.
          - From C(swarm_backups).
        type: list
        elements: dict
        default: []
