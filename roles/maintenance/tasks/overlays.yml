# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Test the routing mesh and the overlay networks of this node
  meshwork.swarm._maintenance_host:
    step: mesh
    expected: "{{ maintenance_before.expected }}"
  register: maintenance_traffic
  when: maintenance_require_traffic | bool

- name: Test the overlay networks that answered before
  meshwork.swarm._maintenance_host:
    step: overlays
    expected: "{{ maintenance_before.expected | default(omit) }}"
    silent: "{{ __maintenance_silent_before | default(maintenance_mounts.silent) }}"
  register: __maintenance_overlays
  when: not maintenance_traffic.problems | default([])

- name: Check that the overlay networks of this node answer
  meshwork.swarm._show:
    error: >-
      {{ inventory_hostname }}: this node is back, but {{ __maintenance_problems | join(', and ') }}. No further host was changed.
      Run the playbook doctor, which finds the cause, and then run this playbook again.
  vars:
    __maintenance_problems: "{{ maintenance_traffic.problems | default([]) + __maintenance_overlays.problems | default([]) }}"
  when: __maintenance_problems | length > 0
