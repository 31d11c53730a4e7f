# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Check the variables
  meshwork.swarm._decide:
    what: restore_volume
  register: restore_volume_request

- name: Find the node that gets the data
  meshwork.swarm._service_location:
    request: "{{ restore_volume_request.location }}"
  register: restore_volume_found
  delegate_to: "{{ live_manager_host }}"

- name: Check that the lost node does not run the service
  meshwork.swarm._restore_data:
    step: check_lost_node
    <<: &request
      request: "{{ restore_volume_request.restore }}"
      location: "{{ restore_volume_found.location }}"
  delegate_to: "{{ restore_volume_found.location.lost_host | default(inventory_hostname, true) }}"
  when: restore_volume_found.location.lost_host | length > 0

- name: Find the snapshot
  meshwork.swarm._restore_data:
    <<: *request
    step: plan
    test_command: "{{ restore_volume_request.test_command }}"
    seconds: "{{ restore_volume_timeout }}"
  register: restore_volume_planned
  delegate_to: "{{ restore_volume_found.location.target.host }}"

- name: Show the plan
  ansible.builtin.debug:
    msg: "{{ restore_volume_planned.lines }}"
  changed_when: ansible_check_mode
