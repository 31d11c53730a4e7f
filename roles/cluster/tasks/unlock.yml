# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Read the unlock key from a live manager
  meshwork.swarm.cluster_info:
    gather: [unlock_key]
  register: cluster_unlock_result
  run_once: true
  delegate_to: "{{ __live_manager_hosts.hosts.manager }}"
  no_log: true
  when: live_manager_host | length > 0

- name: Unlock this manager
  meshwork.swarm.membership:
    _phase: unlock_manager

- name: Delete the unlock key from the facts
  ansible.builtin.set_fact:
    cluster_unlock_result: {}
  no_log: true

- name: Read the new membership of the hosts
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/read.yml"

- name: Check the state of all hosts again
  meshwork.swarm._decide:
    what: judge_member_states
  run_once: true
