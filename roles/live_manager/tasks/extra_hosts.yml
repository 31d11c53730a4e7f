# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# --limit defines which hosts can change. The managers outside of it are only read.
# view.yml includes this file once. The tasks here must not have run_once: it would end the play if a manager is unreachable.
- name: Gather missing facts
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/facts.yml"

- name: Read the managers outside of this run
  meshwork.swarm.cluster_info:
    _phase: read_membership
    offline: true
  loop: "{{ live_manager_extra_hosts }}"
  loop_control:
    loop_var: live_manager_extra_host
  vars:
    __live_manager_may_be_lost: true
  register: live_manager_extra_results
  delegate_to: "{{ live_manager_extra_host }}"
  # the comparison reports the errors, and live_manager_needs defines if the run can continue
  ignore_unreachable: true
  failed_when: false
  # Ansible would end the play without a message, although it ignores the host
  any_errors_fatal: false

- name: Store their results and errors
  ansible.builtin.set_fact:
    live_manager_info: "{{ live_manager_extra_result }}"
  loop: "{{ live_manager_extra_results.results | default([]) }}"
  loop_control:
    loop_var: live_manager_extra_result
    label: "{{ live_manager_extra_result.live_manager_extra_host }}"
  delegate_to: "{{ live_manager_extra_result.live_manager_extra_host }}"
  delegate_facts: true
