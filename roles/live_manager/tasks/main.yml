# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Read the swarm membership of this host
  meshwork.swarm.cluster_info:
    _phase: read_membership
    offline: "{{ __live_manager_offline | default(false) or omit }}"
  register: live_manager_info

# `__live_manager_may_be_lost` is true for the hosts whose loss is the reason for the run
- name: Continue without a lost host
  ansible.builtin.meta: end_host
  when: live_manager_info._lost is defined and __live_manager_any_answers
  vars:
    # without a host, the play would end with 0
    __live_manager_any_answers: "{{ ansible_play_batch | map('extract', hostvars, 'live_manager_info') | rejectattr('_lost', 'defined') | length > 0 }}"

- name: Stop if no host answers
  meshwork.swarm._show:
    error: "{{ inventory_hostname }}: {{ live_manager_info.msg }}. No other host of this run answers. Nothing was changed."
  run_once: true
  when: live_manager_info._lost is defined

- name: Compare the hosts and choose a live manager
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/view.yml"
