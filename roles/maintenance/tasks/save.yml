# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Wait for running jobs, and record what runs in the swarm
  meshwork.swarm._maintenance_swarm:
    step: note
    nodes: "{{ __maintenance_ids }}"
    resumed: "{{ __maintenance_resumed }}"
    storage: "{{ __maintenance_storage }}"
    seconds: "{{ maintenance_wait_timeout }}"
  register: maintenance_info
  run_once: true
  delegate_to: "{{ maintenance_manager }}"

- name: Stop if the managers would lose their majority, or if another operation is not complete
  meshwork.swarm._decide:
    what: check_before_drain
  run_once: true

# before the first change, so that the next run can return the node to service after an interruption
- name: Save the availability of the node, and what runs on it
  meshwork.swarm._maintenance_host:
    step: save
    node_id: "{{ __maintenance_each.node_id }}"
    availability: "{{ __maintenance_each.availability }}"
    services: "{{ maintenance_info.services }}"
    ports: "{{ maintenance_info.published }}"
    host_ports: "{{ maintenance_info.host_ports | default([]) }}"
    silent: "{{ maintenance_mounts.silent if __maintenance_batch is defined else omit }}"
  register: maintenance_saved
  changed_when: maintenance_saved.acted | default(false)
  loop: "{{ __maintenance_nodes }}"
  loop_control:
    loop_var: __maintenance_each
    label: "{{ __maintenance_each.host }}"
  run_once: true
  delegate_to: "{{ __maintenance_each.host }}"
