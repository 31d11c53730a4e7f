# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Report that this role is deprecated
  meshwork.swarm._decide:
    what: deprecate_drain
  run_once: true

- name: Run the role maintenance
  ansible.builtin.include_role:
    name: meshwork.swarm.maintenance
    tasks_from: "{{ __drain_tasks }}"
  vars:
    maintenance_host: "{{ drain_host }}"
    maintenance_node_id: "{{ drain_node_id }}"
    maintenance_manager: "{{ drain_manager }}"
    maintenance_availability: "{{ drain_availability }}"
    maintenance_reason: the drain
    maintenance_allow_interruption: true
    maintenance_edge_hosts: []
    maintenance_wait_timeout: "{{ drain_wait_timeout }}"
