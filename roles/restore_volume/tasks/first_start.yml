# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The playbook site includes this for a backup with restore_on_create.
- name: Find the service
  ansible.builtin.import_role:
    name: meshwork.swarm.move_volume
    tasks_from: begin
  vars: &shared
    __move_volume_decision: restore_volume
    __move_volume_seconds: "{{ restore_volume_timeout }}"
    __move_volume_wait: "{{ restore_volume_wait_timeout }}"

- name: Plan the restore
  ansible.builtin.import_tasks: plan.yml
  run_once: true

- name: Restore the snapshot unless the node has data
  ansible.builtin.import_tasks: restore.yml
  vars:
    <<: *shared
    __restore_volume_compares: false
  when: restore_volume_planned.plan is defined

- name: Remove what an interrupted run has left
  ansible.builtin.import_tasks: clean.yml
  run_once: true
  when: restore_volume_planned.cleanup is defined

- name: Pin the service to the node that has its data
  meshwork.swarm._switch_service:
    state: new
    switch: "{{ restore_volume_planned.pin | default(restore_volume_proved.pin) }}"
  delegate_to: "{{ live_manager_host }}"
  run_once: true
  when: restore_volume_planned.pin is defined or restore_volume_proved.pin is defined

- name: Show what is restored
  meshwork.swarm._show:
    msg: "{{ __restore_volume_lines }}"
  run_once: true
