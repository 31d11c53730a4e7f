# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The only manager loses its state, and gets it back from the archive.
- import_playbook: meshwork.swarm.backup
  vars:
    backup_encrypt: false

- hosts: node1
  become: true
  tasks:
    - {meshwork.swarm.membership: {state: left, force: true}}

- import_playbook: meshwork.swarm.restore
  vars:
    restore_node: node1
    restore_archive: "{{ lookup('fileglob', lookup('env', 'PWD') ~ '/swarm-backups/*.tar.gz') }}"
