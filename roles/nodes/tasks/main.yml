# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Find a live manager
  ansible.builtin.import_role:
    name: meshwork.swarm.live_manager
    tasks_from: once

- name: Change the nodes
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/apply.yml"

- name: Update the edge
  ansible.builtin.include_role:
    name: meshwork.swarm.edge
    tasks_from: follow
    apply:
      tags: [always]
  when: groups.edge | default([]) | length > 0

- name: Complete the demotions
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/demoted.yml"

# Behind an open port, a node that waits for its certificate can join Raft again, and cost the swarm its majority.
- name: Close 2377/tcp on the demoted nodes
  ansible.builtin.include_role:
    name: meshwork.swarm.firewall
    tasks_from: management_port
    apply:
      tags: [always]
  when: nodes_choice.leaving | length > 0 and not ansible_check_mode

- name: Wait for the new workers
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/after_demotions.yml"

- name: Fail for the faults that the role cannot mend
  meshwork.swarm._show:
    faults: true
  any_errors_fatal: true
  when: __has_faults is defined
