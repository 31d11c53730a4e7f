# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Each task runs once, on the host of the node or on a manager. Restart Docker on the host after these tasks, then run finish.yml.
- name: Check that the managers keep their majority
  ansible.builtin.import_tasks: majority.yml

- name: Save the availability
  ansible.builtin.import_tasks: save.yml
  when: maintenance_availability | length > 0

- name: Take the node out of the edge
  ansible.builtin.import_tasks: edge.yml
  vars:
    __maintenance_edge_state: maint

- name: Drain the node
  ansible.builtin.include_tasks: drain.yml
  when: maintenance_drain | bool

- name: Read the unlock key
  ansible.builtin.import_tasks: key.yml
  when: __maintenance_node.manager
