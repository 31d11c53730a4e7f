# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Measure the data
  meshwork.swarm._move_data:
    step: plan
    location: "{{ move_volume_found.location }}"
  register: move_volume_planned
  delegate_to: "{{ move_volume_found.location.source.host }}"

- name: Check that the new node can take the data
  meshwork.swarm._move_data:
    step: check
    plan: "{{ move_volume_planned.plan }}"
  delegate_to: "{{ move_volume_node }}"
  # a real run checks this when it prepares the node
  when: ansible_check_mode

- name: Show the plan
  meshwork.swarm._show:
    msg: "{{ move_volume_planned.lines }}"
  changed_when: ansible_check_mode and move_volume_found.location.moves
