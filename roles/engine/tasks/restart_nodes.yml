# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Find a live manager
  ansible.builtin.include_role:
    name: meshwork.swarm.live_manager
  vars:
    live_manager_gather: [swarm, nodes, services]

- name: Collect why the Engine of this host must restart
  ansible.builtin.set_fact:
    engine_host:
      host: "{{ inventory_hostname }}"
      membership: "{{ live_manager_info.membership }}"
      reason: "{{ __engine_reason }}"
      saved_availability: "{{ engine_config.saved_availability }}"
      saved_node_id: "{{ engine_config.saved_node_id }}"
      member: "{{ engine_config.member }}"

- name: Plan the restarts
  ansible.builtin.set_fact:
    engine_plan: >-
      {{ ansible_play_hosts | map('extract', hostvars, 'engine_host') | list
      | meshwork.swarm.restart_plan(__engine_swarm.nodes | default([]), __engine_swarm.services | default([]), engine_restart,
                                    engine_allow_interruption | bool, live_manager_view.managers) }}
  vars:
    __engine_swarm: "{{ (hostvars[live_manager_host] | default({})).live_manager_info | default({}) }}"
  run_once: true

- name: Check that the Engines can restart
  ansible.builtin.assert:
    that: engine_plan.problems | length == 0
    fail_msg: "{{ engine_plan.problems | join('\n') }}"
    quiet: true
  run_once: true

- name: Show the plan
  ansible.builtin.debug:
    msg: "{{ engine_plan.summary }}"
  run_once: true

- name: Delete outdated saved availabilities
  ansible.builtin.include_role:
    name: meshwork.swarm.maintenance
    tasks_from: forget
  vars:
    maintenance_host: "{{ engine_outdated }}"
  loop: "{{ engine_plan.outdated }}"
  loop_control:
    loop_var: engine_outdated

- name: Restart the Engines, one node at a time
  ansible.builtin.include_tasks: restart_node.yml
  loop: "{{ engine_plan.restarts }}"
  loop_control:
    loop_var: engine_node
    label: "{{ engine_node.description }}"
  when: not ansible_check_mode
