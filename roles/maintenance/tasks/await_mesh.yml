# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Wait until the routing mesh and the overlay networks of the node answer
  meshwork.swarm._maintenance_host:
    step: mesh
    node_id: "{{ __maintenance_each.node_id }}"
    expected: "{{ maintenance_info.expected | default(omit) }}"
    # a port that did not answer before counts only if the user asks for that
    only_noted_ports: "{{ __maintenance_batch is defined or not maintenance_require_traffic | bool }}"
    # a node that works needs a few seconds
    seconds: "{{ [maintenance_wait_timeout | int, 120 if maintenance_require_traffic | bool else 30] | min }}"
  register: maintenance_mesh
  loop: "{{ __maintenance_nodes }}"
  loop_control:
    loop_var: __maintenance_each
    label: "{{ __maintenance_each.host }}"
  run_once: true
  delegate_to: "{{ __maintenance_each.host }}"
