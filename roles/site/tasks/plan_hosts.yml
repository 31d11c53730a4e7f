# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The plan of site from the reports of all hosts.
- name: Read the swarm membership of all hosts
  ansible.builtin.import_role:
    name: meshwork.swarm.live_manager
    tasks_from: before_install
  vars:
    live_manager_needs: [swarm, members]

- name: Read what else the plan needs
  ansible.builtin.include_role:
    name: "meshwork.swarm.{{ site_phase.role }}"
    tasks_from: "{{ site_phase.tasks }}"
    rolespec_validate: false
  # the comparison is missing if a condition of the user is false for the first host
  loop: "{{ __live_manager_hosts.before_plan | default([{'role': 'live_manager', 'tasks': 'skipped'}]) }}"
  loop_control:
    loop_var: site_phase
    label: "{{ site_phase.tasks }}"

- name: Plan the changes of each host
  meshwork.swarm._host_plan:
  register: site_host_plan
