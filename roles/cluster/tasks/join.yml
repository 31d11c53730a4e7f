# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# A worker returns its report with its join.
- name: Join workers
  meshwork.swarm._phases:
    phases: [join_workers, read_workers]

- name: Delete the join tokens from the facts
  ansible.builtin.set_fact:
    cluster_tokens: {}
  no_log: true
  run_once: true

- name: Read the new nodes
  meshwork.swarm._phases:
    phases: [read_new_nodes]

- name: Compare the hosts and choose a live manager
  ansible.builtin.import_role:
    name: meshwork.swarm.live_manager
    tasks_from: view
    rolespec_validate: false

- name: Check all nodes
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/repair.yml"
