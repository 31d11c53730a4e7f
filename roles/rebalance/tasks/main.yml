# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Find a live manager
  ansible.builtin.include_role:
    name: meshwork.swarm.live_manager
  vars:
    live_manager_gather: [nodes]
    live_manager_needs: [swarm, manager]

- name: Plan the moves
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/spread.yml"
  check_mode: true

- name: Move the tasks, and compare the swarm with its state before
  ansible.builtin.include_tasks: apply.yml
  when: rebalance_result is changed and not ansible_check_mode
