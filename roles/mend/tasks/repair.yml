# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Test the swarm before the repairs
  ansible.builtin.include_tasks: test.yml

- name: Record the results of the tests
  ansible.builtin.set_fact:
    mend_before: "{{ mend_state }}"
  run_once: true

- name: Run the repairs of this host
  meshwork.swarm._repair:
    repairs: "{{ mend_plan.repairs[inventory_hostname] }}"
  register: mend_repaired
  when: inventory_hostname in mend_plan.repairs

- name: Wait until the nodes are back, and the tasks are stable
  meshwork.swarm._wait:
    step: tasks
    removed: "{{ mend_plan.removed }}"
  # without a manager, the tests show the reason
  failed_when: false
  run_once: true
  delegate_to: "{{ live_manager_host | default(inventory_hostname, true) }}"

- name: Check the swarm after the repairs
  ansible.builtin.include_tasks: check.yml

- name: Find out which repairs helped, and plan the rest
  meshwork.swarm._decide:
    what: judge_repairs
  register: mend_plan
  run_once: true

- name: Show which repairs helped
  meshwork.swarm._show:
    msg: "{{ mend_plan.summary }}"
  run_once: true

- name: Revert the repairs that did not help
  meshwork.swarm._repair:
    repairs: "{{ mend_plan.undo[inventory_hostname] }}"
  when: inventory_hostname in mend_plan.undo
