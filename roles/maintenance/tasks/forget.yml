# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Delete the saved availability
  ansible.builtin.file:
    path: "{{ __maintenance_path }}"
    state: absent
  loop: "{{ maintenance_file | meshwork.swarm._stored_names }}"
  loop_control:
    loop_var: __maintenance_path
  run_once: true
  delegate_to: "{{ maintenance_host }}"
