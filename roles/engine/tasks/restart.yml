# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Check whether a node of the swarm must restart
  meshwork.swarm._decide:
    what: find_waiting_engines
  register: engine_waiting
  run_once: true

- name: Find a live manager
  ansible.builtin.include_role:
    name: meshwork.swarm.live_manager
  vars:
    live_manager_gather: [swarm, nodes, overlays]
  when: engine_waiting.any

- name: Restart the Engines, one node at a time
  ansible.builtin.include_role:
    name: meshwork.swarm.maintenance
    tasks_from: operation
  vars:
    __maintenance_operation: plan_engine_restarts
    # After a rollback, the Engine runs with its previous settings. If it does not run, the next run returns the node to service.
    __maintenance_returns_after_failure: "{{ ansible_failed_result.rolled_back | default(ansible_failed_task.action != 'meshwork.swarm.daemon_config') }}"
  when: engine_waiting.any
