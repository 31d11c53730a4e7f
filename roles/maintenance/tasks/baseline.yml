# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Read the standalone containers, and what an interrupted run left
  meshwork.swarm._maintenance_host:
    step: read
    node_id: "{{ live_manager_info.membership.node_id | default('') }}"
    destinations: "{{ __maintenance_destinations | default([]) }}"
  register: maintenance_found

- name: Collect what the hosts know about their mounts
  meshwork.swarm._decide:
    what: collect_storage
  register: maintenance_mounts
  run_once: true

- name: Record the tasks and the data of the services
  meshwork.swarm._maintenance_swarm:
    step: note
    storage: "{{ __maintenance_storage }}"
  register: maintenance_before
  run_once: true
  delegate_to: "{{ live_manager_host | default(inventory_hostname, true) }}"
  when: live_manager_host | length > 0
