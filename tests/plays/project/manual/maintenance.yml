# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# roles/maintenance/README.md
- hosts: swarm
  become: true
  vars:
    node_id: "{{ hostvars.node2.live_manager_info.membership.node_id }}"
  tasks:
    - include_role: {name: meshwork.swarm.live_manager}
    - include_role: {name: meshwork.swarm.maintenance}
      vars: &maintenance
        maintenance_host: node2
        maintenance_node_id: "{{ node_id }}"
        maintenance_manager: node1
        maintenance_reason: a kernel update
        maintenance_availability: active
    - {include_role: {name: meshwork.swarm.maintenance, tasks_from: finish}, vars: *maintenance}
