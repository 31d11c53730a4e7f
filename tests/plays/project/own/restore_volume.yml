# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- hosts: node2
  become: true
  tasks:
    - {lineinfile: {path: /var/lib/docker/volumes/db/_data/rows, line: written after the backup}}

- import_playbook: meshwork.swarm.restore_volume
