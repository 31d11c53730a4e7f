# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
backup_folder: "{{ lookup('ansible.builtin.env', 'PWD') }}/swarm-backups"
backup_allow_interruption: "{{ swarm_allow_interruption | default(false) }}"
backup_drain: true
backup_encrypt: true
backup_host_path: /root/.meshwork-swarm-backup.tar.gz
backup_wait_timeout: "{{ swarm_wait_timeout | default(180) }}"
