# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Delete the saved availability
  ansible.builtin.file:
    path: "{{ __maintenance_place[1] }}"
    state: absent
  loop: "{{ __maintenance_hosts | product(maintenance_file | meshwork.swarm._stored_names) }}"
  loop_control:
    loop_var: __maintenance_place
    label: "{{ __maintenance_place[1] }}"
  run_once: true
  delegate_to: "{{ __maintenance_place[0] }}"
