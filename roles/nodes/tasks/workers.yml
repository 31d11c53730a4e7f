# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Wait until the demoted nodes are workers
  meshwork.swarm._wait:
    step: worker
  register: nodes_info
  when: nodes_demoted

- name: Check whether a demoted node cannot create networks of the swarm
  meshwork.swarm._decide:
    what: list_demoted_restarts
  register: nodes_repairs
  run_once: true

- name: Restart Docker on these nodes
  ansible.builtin.include_role:
    name: meshwork.swarm.engine
    tasks_from: repair
  vars:
    engine_repairs: "{{ nodes_repairs.restarts }}"
  when: engine_repairs | length > 0

- name: Find a live manager after the demotion
  ansible.builtin.include_role:
    name: meshwork.swarm.live_manager
  when: live_manager_host in nodes_choice.leaving
