# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Find the published ports that answer on a manager
  meshwork.swarm._node_traffic:
  register: maintenance_witness
  run_once: true
  delegate_to: "{{ maintenance_manager }}"

- name: Wait until the routing mesh and the overlay networks of the node answer
  meshwork.swarm._node_traffic:
    expected: "{{ maintenance_witness.expected }}"
    seconds: "{{ maintenance_wait_timeout | meshwork.swarm._traffic_seconds(maintenance_require_traffic | bool) }}"
  register: maintenance_traffic
  run_once: true
  delegate_to: "{{ maintenance_host }}"

- name: Stop if the node does not answer
  ansible.builtin.fail:
    msg: &silent >-
      {{ maintenance_host }}: this node is ready, but {{ maintenance_traffic.problems | join(', and ') }}.
      Run the playbook doctor, which finds the cause.
  run_once: true
  when:
    - maintenance_traffic.problems | length > 0
    - maintenance_require_traffic | bool

# A restart can be the first of several repairs, so other roles continue.
- name: Report what does not answer
  ansible.builtin.debug:
    msg: *silent
  run_once: true
  when: maintenance_traffic.problems | length > 0
