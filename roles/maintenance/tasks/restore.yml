# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Returns the node to service. The role drain uses it alone.
- name: Wait for its routing mesh and its overlay networks
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/mesh.yml"

- name: Enable the node in HAProxy
  ansible.builtin.include_tasks: edge_hosts.yml
  vars:
    __maintenance_edge_state: ready
  run_once: true
  when: maintenance_edge_hosts | length > 0

- name: Restore its availability, and wait for its services and containers
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/resume.yml"
