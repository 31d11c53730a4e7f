# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# One host after the other has its maintenance, with its own variables.
- hosts: swarm
  become: true
  roles: [meshwork.swarm.live_manager]

- hosts: swarm
  become: true
  serial: 1
  vars:
    maintenance_host: "{{ inventory_hostname }}"
    maintenance_node_id: "{{ live_manager_info.membership.node_id }}"
  tasks:
    - {include_role: {name: meshwork.swarm.maintenance}}
    - {include_role: {name: meshwork.swarm.maintenance, tasks_from: packages}}
    - {include_role: {name: meshwork.swarm.maintenance, tasks_from: finish}}
