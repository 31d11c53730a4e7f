# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The baseline does not count: a dead port is the usual reason for a new join.
- name: Find the ports that answer on another manager
  meshwork.swarm._maintenance_swarm:
    step: ready
  register: __readdress_working
  run_once: true
  delegate_to: "{{ (readdress_plan.moves | selectattr('host', 'equalto', readdress_rejoin) | first).manager }}"

- name: Wait until they answer on this node
  meshwork.swarm._maintenance_host:
    step: mesh
    expected: "{{ __readdress_working.expected }}"
  register: __readdress_mesh
  when: inventory_hostname == readdress_rejoin

- name: Fail if they do not
  meshwork.swarm._show:
    error: "{{ inventory_hostname }}: this node has joined again, but {{ __readdress_mesh.problems | join(', and ') }}. Run the playbook doctor."
  when: __readdress_mesh.problems | default([]) | length > 0
