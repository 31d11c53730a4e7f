# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Check whether a node cannot create networks, or has no routing mesh
  meshwork.swarm._decide:
    what: list_node_repairs
  register: cluster_repairs
  run_once: true

- name: Repair these nodes
  ansible.builtin.include_tasks: "{{ cluster_repair }}"
  loop: "{{ cluster_repairs.tasks }}"
  loop_control:
    loop_var: cluster_repair
