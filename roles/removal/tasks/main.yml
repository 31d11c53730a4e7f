# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Check that removal_node is set
  meshwork.swarm._decide:
    what: removal_node
  run_once: true

- name: Find a live manager
  ansible.builtin.include_role:
    name: meshwork.swarm.live_manager
  vars:
    live_manager_needs: [swarm, manager]

- name: Find the node, and a manager that stays
  meshwork.swarm._decide:
    what: removal
  register: removal_plan
  run_once: true

- name: Drain and demote the node
  meshwork.swarm.nodes:
    nodes: "{{ removal_plan.drain }}"
    wait_timeout: "{{ removal_wait_timeout }}"
  run_once: true
  delegate_to: "{{ removal_plan.manager }}"
  when: removal_plan.drain | length > 0

- name: Make the host leave the swarm
  meshwork.swarm.membership:
    state: left
    # the swarm has demoted the node, but its host notices this some seconds later, and never if it is locked
    force: true
    wait_timeout: "{{ removal_wait_timeout }}"
  when: inventory_hostname in removal_plan.leaving

- name: Remove the node from the swarm
  meshwork.swarm.nodes:
    nodes: "{{ removal_plan.remove }}"
    wait_timeout: "{{ removal_wait_timeout }}"
  run_once: true
  delegate_to: "{{ removal_plan.manager }}"
  when: removal_plan.remove | length > 0
