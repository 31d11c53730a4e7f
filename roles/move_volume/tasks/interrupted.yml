# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Show the plan for the interrupted run
  meshwork.swarm._show:
    msg: "{{ move_volume_found.interrupted.line }}"
  run_once: true

- name: Complete or revert its switch
  run_once: true
  when: not ansible_check_mode
  vars:
    __move_volume_switch: "{{ move_volume_found.interrupted.switch }}"
    __move_volume_reverts: "{{ move_volume_found.interrupted.action == 'revert' or move_volume_resumed.msg is defined }}"
  block:
    - name: Wait until the service runs on the new data
      meshwork.swarm._switch_service:
        state: new
        switch: "{{ __move_volume_switch }}"
        wait_timeout: "{{ __move_volume_wait }}"
      register: move_volume_resumed
      delegate_to: "{{ live_manager_host }}"
      failed_when: false
      when: move_volume_found.interrupted.action == 'prove'

    - name: End the run after an error that says nothing about the data
      meshwork.swarm._fail:
        msg: "{{ move_volume_resumed.msg }}"
      when: move_volume_resumed.msg is defined and not move_volume_resumed.has_waited | default(false)

    - name: Keep the new data
      meshwork.swarm._switch_data:
        step: confirm
        switch: "{{ __move_volume_switch }}"
      delegate_to: "{{ __move_volume_switch.target.host }}"
      when: not __move_volume_reverts

    - name: Return to the old data
      ansible.builtin.import_tasks: back.yml
      when: __move_volume_reverts

    - name: Show where the data of the interrupted run is
      meshwork.swarm._show:
        omitted: "The interrupted run is rolled back. {{ move_volume_reverted.whereabouts }}"
      when: move_volume_reverted.whereabouts | default('') | length > 0

- name: Find the service again
  ansible.builtin.import_tasks: locate.yml
