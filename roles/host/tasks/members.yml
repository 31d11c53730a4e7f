# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Runs on every host of the play: a manager that can drain a node can be another host.
- name: Find a live manager, and read the nodes and services
  ansible.builtin.include_role:
    name: meshwork.swarm.live_manager
  vars:
    live_manager_gather: [nodes, services]
    # only a manager can drain a node and restore its availability
    live_manager_needs: [swarm, manager]

- name: Plan the replacements
  meshwork.swarm._decide:
    what: gwbridge_replacements
  register: host_replacements
  run_once: true

- name: Show the plan
  ansible.builtin.include_role:
    name: meshwork.swarm.maintenance
    tasks_from: show
  vars:
    __maintenance_plan: "{{ host_replacements }}"

- name: Replace docker_gwbridge on one node
  ansible.builtin.include_tasks: replace.yml
  loop: "{{ host_replacements.nodes }}"
  loop_control:
    loop_var: host_member
    label: "{{ host_member.host }}"
