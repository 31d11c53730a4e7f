# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Each task needs the one before it: the pin must leave the new node before its data does.
- name: Stop the service again
  meshwork.swarm._switch_service:
    state: stopped
    switch: "{{ __move_volume_switch }}"
    wait_timeout: "{{ __move_volume_wait }}"
  delegate_to: "{{ live_manager_host }}"

- name: Bring the replaced data back
  meshwork.swarm._switch_data:
    step: revert
    switch: "{{ __move_volume_switch }}"
    seconds: "{{ __move_volume_seconds }}"
  register: move_volume_reverted
  delegate_to: "{{ __move_volume_switch.target.host }}"

- name: Start the service again
  ansible.builtin.import_tasks: start_old.yml
