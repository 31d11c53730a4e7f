# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Create the directory for the saved availability
  ansible.builtin.file:
    path: "{{ maintenance_file | dirname }}"
    state: directory
    mode: "0755"
  loop: "{{ __maintenance_nodes }}"
  loop_control: &each
    loop_var: __maintenance_each
    label: "{{ __maintenance_each.host }}"
  run_once: true
  delegate_to: "{{ __maintenance_each.host }}"

# before the first change, so that the next run can return the node to service after an interruption
- name: Save the availability of the node
  ansible.builtin.copy:
    content: "{{ __maintenance_each.availability | meshwork.swarm._saved_availability(__maintenance_each.node_id) }}"
    dest: "{{ maintenance_file }}"
    mode: "0644"
  loop: "{{ __maintenance_nodes }}"
  loop_control: *each
  run_once: true
  delegate_to: "{{ __maintenance_each.host }}"
