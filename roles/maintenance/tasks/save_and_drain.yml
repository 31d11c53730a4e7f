# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Create the directory for the saved availability
  ansible.builtin.file:
    path: "{{ maintenance_file | dirname }}"
    state: directory
    mode: "0755"
  run_once: true
  delegate_to: "{{ maintenance_host }}"

# before the drain, so that the next run can restore the availability after an interruption
- name: Save the availability of the node
  ansible.builtin.copy:
    content: "{{ maintenance_availability | meshwork.swarm._saved_availability(maintenance_node_id) }}"
    dest: "{{ maintenance_file }}"
    mode: "0644"
  run_once: true
  delegate_to: "{{ maintenance_host }}"

- name: Drain the node
  meshwork.swarm.nodes:
    nodes:
      - id: "{{ maintenance_node_id }}"
        name: "{{ maintenance_host }}"
        availability: drain
    wait_timeout: "{{ maintenance_wait_timeout }}"
  run_once: true
  delegate_to: "{{ maintenance_manager }}"
