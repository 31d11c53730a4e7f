# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# plugins/plugin_utils/_plan/phases.py decides which phases share this module run.
- name: Configure the hosts
  meshwork.swarm._phases:
    phases: "{{ site_phase.phases }}"
  register: __site_hosts

- name: Check whether a host needs packages or a restart
  meshwork.swarm._decide:
    what: list_left_work
  register: __site_left
  run_once: true

- name: Complete the configuration of the hosts
  ansible.builtin.include_role:
    name: "meshwork.swarm.{{ site_left.role }}"
    tasks_from: "{{ site_left.tasks }}"
    rolespec_validate: false
  loop: "{{ __site_left.files }}"
  loop_control:
    loop_var: site_left
    label: "{{ site_left.tasks }}"
