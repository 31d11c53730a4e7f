# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Check that the lost node does not run the service
  meshwork.swarm._restore_data:
    step: check_lost_node
    <<: &request
      request: "{{ move_volume_request.restore }}"
      location: "{{ move_volume_found.location }}"
  delegate_to: "{{ move_volume_found.location.lost_host | default(inventory_hostname, true) }}"
  when: move_volume_found.location.lost_host | length > 0

- name: Choose the data
  meshwork.swarm._restore_data:
    <<: *request
    step: plan
    test_command: "{{ move_volume_request.test_command }}"
    seconds: "{{ restore_volume_timeout }}"
  register: restore_volume_planned
  delegate_to: "{{ move_volume_found.location.target.host }}"

- name: Show the plan
  meshwork.swarm._show:
    msg: "{{ restore_volume_planned.lines }}"
  changed_when: ansible_check_mode
