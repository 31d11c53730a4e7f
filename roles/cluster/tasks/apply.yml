# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Check the state of all hosts
  meshwork.swarm._decide:
    what: prepare_cluster
  register: cluster_states
  run_once: true

- name: Create or update the swarm
  ansible.builtin.include_tasks: "{{ cluster_tasks }}"
  loop: "{{ cluster_states.tasks }}"
  loop_control:
    loop_var: cluster_tasks
