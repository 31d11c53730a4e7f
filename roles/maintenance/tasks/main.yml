# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Each task runs once, on the host of a node or on a manager. Restart Docker on the host after these tasks, then run finish.yml.
- name: Record what runs on the node
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/save.yml"

- name: Disable the node in HAProxy
  ansible.builtin.include_tasks: edge_hosts.yml
  vars:
    __maintenance_edge_state: maint
  run_once: true
  when: maintenance_edge_hosts | length > 0

- name: Drain the node
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/drain.yml"

- name: Return a node that cannot be drained, and stop
  ansible.builtin.include_tasks: undrained.yml
  when: maintenance_undrained | length > 0

- name: Read the unlock key
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/key.yml"
  when: maintenance_info.nodes | selectattr('id', 'in', __maintenance_ids) | selectattr('role', 'equalto', 'manager') | length > 0
