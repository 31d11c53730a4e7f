# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Leaves what does not run again in `__maintenance_missing`.
- name: Choose the availability with which the node returns
  meshwork.swarm._decide:
    what: choose_returning_availability
  register: __maintenance_returning
  run_once: true

- name: Allow tasks on the node again
  meshwork.swarm.nodes:
    nodes: "{{ __maintenance_returning.first }}"
    wait_timeout: "{{ maintenance_wait_timeout }}"
  register: maintenance_restored
  until: maintenance_restored is succeeded
  retries: 5
  delay: 3
  run_once: true
  delegate_to: "{{ maintenance_manager }}"

- name: Wait until the standalone containers are back, and the ports answer on the node
  meshwork.swarm._maintenance_host:
    step: back
    node_id: "{{ __maintenance_each.node_id }}"
    availability: "{{ __maintenance_each.availability }}"
    ports: "{{ maintenance_info.published | default([]) }}"
    host_ports: "{{ maintenance_info.host_ports | default([]) }}"
    seconds: "{{ maintenance_wait_timeout }}"
  register: maintenance_back
  changed_when: maintenance_back.acted | default(false)
  loop: "{{ __maintenance_nodes }}"
  loop_control: &each
    loop_var: __maintenance_each
    label: "{{ __maintenance_each.host }}"
  run_once: true
  delegate_to: "{{ __maintenance_each.host }}"

- name: Wait until the services run their tasks, with their data
  meshwork.swarm._maintenance_swarm:
    step: services
    nodes: "{{ __maintenance_nodes | rejectattr('availability', 'equalto', 'drain') | map(attribute='node_id') }}"
    notes: "{{ maintenance_back.results | map(attribute='services') }}"
    storage: "{{ __maintenance_storage }}"
    # the host already waited for the whole timeout if it reports a problem
    seconds: "{{ 0 if maintenance_back.results | map(attribute='problems') | flatten else maintenance_wait_timeout }}"
  register: maintenance_running
  run_once: true
  delegate_to: "{{ maintenance_manager }}"

- name: Remove the temporary constraints, and restore the availability of the node
  meshwork.swarm.nodes:
    nodes: "{{ __maintenance_returning.last }}"
    wait_timeout: "{{ maintenance_wait_timeout }}"
  run_once: true
  delegate_to: "{{ maintenance_manager }}"
  when: maintenance_running.held or __maintenance_nodes | selectattr('availability', 'equalto', 'pause') | length > 0

- name: Delete the saved availability
  meshwork.swarm._maintenance_host:
    step: forget
    keep_note: "{{ __maintenance_missing | length > 0 }}"
  register: maintenance_forgotten
  changed_when: maintenance_forgotten.acted | default(false)
  loop: "{{ __maintenance_nodes }}"
  loop_control: *each
  run_once: true
  delegate_to: "{{ __maintenance_each.host }}"
