# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# A restore or an undo.
- name: Find a live manager
  ansible.builtin.include_role:
    name: meshwork.swarm.live_manager
  vars:
    live_manager_gather: [nodes]
    live_manager_needs: [swarm, manager]
    __live_manager_may_be_lost: "{{ restore_volume_node not in ['', inventory_hostname] }}"

# the note takes the lock of the swarm. Without it, the switch of a run that still works would look like an interrupted one
- name: Note what answers
  ansible.builtin.import_role:
    name: meshwork.swarm.checks
    tasks_from: note
  when: not ansible_check_mode and not restore_volume_test | bool

- name: Find the service
  ansible.builtin.import_role:
    name: meshwork.swarm.move_volume
    tasks_from: begin
  vars: &shared
    __move_volume_seconds: "{{ restore_volume_timeout }}"
    __move_volume_wait: "{{ restore_volume_wait_timeout }}"

- name: Plan the restore
  ansible.builtin.import_tasks: plan.yml
  run_once: true

- name: Apply the plan
  when: not ansible_check_mode
  vars:
    <<: *shared
    __restore_volume_compares: "{{ move_volume_request.restore.purpose != 'drill' }}"
  block:
    # a skipped import would overwrite the first note
    - name: Note what answers on the earlier data
      ansible.builtin.include_role:
        name: meshwork.swarm.checks
        tasks_from: note
      when: move_volume_returned is defined

    - name: Replace the data
      ansible.builtin.import_tasks: restore.yml

    - name: Start the service that has waited for its data
      meshwork.swarm._first_start:
        backups: "{{ restore_volume_finished.starts }}"
      delegate_to: "{{ live_manager_host }}"
      run_once: true
      when: restore_volume_finished.starts is defined

    - name: Show the result
      meshwork.swarm._show:
        result: "{{ __restore_volume_lines }}"
        next: "{{ restore_volume_finished.next | default([]) }}"
      run_once: true
