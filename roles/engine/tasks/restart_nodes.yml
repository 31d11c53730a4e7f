# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Find a live manager
  ansible.builtin.include_role:
    name: meshwork.swarm.live_manager
  vars:
    live_manager_gather: [swarm, nodes, services, overlays]

- name: Plan the restarts
  meshwork.swarm._decide:
    what: engine_restarts
  register: engine_plan
  run_once: true

- name: Show the plan
  ansible.builtin.include_role:
    name: meshwork.swarm.maintenance
    tasks_from: show
  vars:
    __maintenance_plan: "{{ engine_plan }}"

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

- name: Spread the tasks evenly again
  ansible.builtin.include_role:
    name: meshwork.swarm.rebalance
    tasks_from: spread
  when: engine_plan.rebalance
