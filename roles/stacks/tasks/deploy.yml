# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The playbooks stack and service. They plan and apply as site does: plugins/plugin_utils/_roles/stacks_role/selection.py hides all other entries.
- name: Gather facts if a variable uses them
  ansible.builtin.include_role:
    name: meshwork.swarm.live_manager
    tasks_from: facts
    rolespec_validate: false
  run_once: true
  when: __live_manager_without_facts | length > 0
  vars:
    __live_manager_without_facts: "{{ query('meshwork.swarm._hosts', 'without_facts', 'managers') }}"

- name: Plan on the first manager
  meshwork.swarm._deploy:
  vars:
    live_manager_needs: [swarm, manager]
  register: __stacks_first
  run_once: true

- name: Leave out the other hosts
  ansible.builtin.meta: end_host
  when: __stacks_first.plan is defined and inventory_hostname != __stacks_first.host

# Python reads the results by these names
- name: Store the results  # noqa: var-naming[no-role-prefix]
  ansible.builtin.set_fact:
    __stacks_selection: "{{ __stacks_first.selection }}"
    __stacks_managers: {}
    __stacks_hosts: "{{ __stacks_first.needed | default({}) }}"
    __stacks_plan: "{{ __stacks_first.plan | default({}) }}"
    __live_manager_hosts: "{{ __stacks_first.compared | default({}) }}"
    live_manager_info: "{{ __stacks_first.reports[inventory_hostname] | default({}) }}"
    live_manager_host: "{{ __stacks_first.compared.live_manager | default('') }}"
    live_manager_view: "{{ __stacks_first.compared.view | default({}) }}"
  # with -v, Ansible would print all of them
  no_log: true

- name: Plan with other hosts
  ansible.builtin.include_tasks: plan_with_hosts.yml
  when: __stacks_first.plan is not defined

- name: Show the plan
  meshwork.swarm._site_plan:
    path: "{{ site_plan_path | default(omit) }}"
  # Python reads the result by this name
  register: site_plan  # noqa: var-naming[no-role-prefix]
  run_once: true

- name: Apply the plan
  ansible.builtin.include_role:
    name: "meshwork.swarm.{{ site_phase.role }}"
    tasks_from: "{{ site_phase.tasks }}"
    rolespec_validate: false
  loop: "{{ site_plan._files }}"
  loop_control:
    loop_var: site_phase
    label: "{{ site_phase.tasks }}"
