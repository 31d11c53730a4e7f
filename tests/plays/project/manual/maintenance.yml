# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# roles/maintenance/README.md and roles/drain/README.md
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
    - include_role: {name: meshwork.swarm.drain}
      vars: &drain {drain_host: node2, drain_node_id: "{{ node_id }}", drain_manager: node1, drain_availability: pause}
    - {include_role: {name: meshwork.swarm.drain, tasks_from: give_back}, vars: *drain}
