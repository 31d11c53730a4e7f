# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The plan of a deploy whose first manager is not live, or that depends on other hosts.
- name: Find a live manager
  ansible.builtin.include_tasks: read_manager.yml
  run_once: true
  when: __stacks_first.untried | length > 0

- name: Decide which hosts the plan needs
  meshwork.swarm._decide:
    what: choose_needed_hosts
  register: __stacks_hosts
  run_once: true

- name: Leave out the other hosts
  ansible.builtin.meta: end_host
  when: inventory_hostname not in __stacks_hosts.kept

- name: Read the hosts that the plan needs
  ansible.builtin.include_tasks: read_others.yml
  when: inventory_hostname in __stacks_hosts.read

- name: Compare the hosts
  ansible.builtin.import_role:
    name: meshwork.swarm.live_manager
    tasks_from: view
  vars:
    live_manager_extra_hosts: []
    live_manager_needs: [swarm, manager]

- name: Read what else the plan needs
  ansible.builtin.include_role:
    name: "meshwork.swarm.{{ site_phase.role }}"
    tasks_from: "{{ site_phase.tasks }}"
    rolespec_validate: false
  loop: "{{ __live_manager_hosts.before_plan }}"
  loop_control:
    loop_var: site_phase
    label: "{{ site_phase.tasks }}"

- name: Plan the changes of the swarm
  meshwork.swarm._host_plan:
  register: __stacks_plan
  run_once: true
  delegate_to: "{{ live_manager_host }}"

- name: Plan the changes of the other hosts
  meshwork.swarm._host_plan:
  # Python reads the result by this name
  register: site_host_plan  # noqa: var-naming[no-role-prefix]
  when: __stacks_hosts.all and inventory_hostname != live_manager_host and live_manager_info.membership is defined
