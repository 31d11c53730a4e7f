# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Read the hosts again
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/read.yml"

- name: Read the data of the hosts that join
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/read_data.yml"

- name: Check the state of all hosts again
  meshwork.swarm._decide:
    what: judge_member_states
  register: cluster_states
  run_once: true

- name: Unlock managers
  ansible.builtin.include_tasks: unlock.yml
  when: cluster_states.unlock | length > 0
