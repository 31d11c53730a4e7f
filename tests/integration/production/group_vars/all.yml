# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
swarm_group: docker
swarm_managers_group: masters
ansible_user: admin
ansible_port: 2222
ansible_become: true
ansible_private_key_file: ~/.ssh/production
server: 10.97.0.200
