# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Find a live manager
  ansible.builtin.include_role:
    name: meshwork.swarm.live_manager
  vars:
    live_manager_gather: [nodes]
    live_manager_needs: [swarm, manager]

# the note takes the lock of the swarm. Without it, the switch of a run that still works would look like an interrupted one
- name: Note what answers
  ansible.builtin.import_role:
    name: meshwork.swarm.checks
    tasks_from: note
  when: not ansible_check_mode

- name: Find the service
  ansible.builtin.import_tasks: begin.yml
  vars: &shared
    __move_volume_decision: move_volume
    __move_volume_seconds: "{{ move_volume_timeout }}"
    __move_volume_wait: "{{ move_volume_wait_timeout }}"

- name: Plan the move
  ansible.builtin.import_tasks: plan.yml
  run_once: true

- name: Apply the plan
  when: not ansible_check_mode
  block:
    # a skipped import would overwrite the first note
    - name: Note what answers on the earlier data
      ansible.builtin.include_role:
        name: meshwork.swarm.checks
        tasks_from: note
      when: move_volume_returned is defined

    - name: Move the service
      ansible.builtin.import_tasks: move.yml
      vars: *shared
      run_once: true

    # the copy is identical, and a return to the old node would lose what clients have written meanwhile
    - name: Compare with the note
      ansible.builtin.include_role:
        name: meshwork.swarm.checks
        tasks_from: compare

    - name: Show the result
      meshwork.swarm._show:
        result: "{{ move_volume_planned.result + move_volume_replaced.lines | default([]) }}"
      run_once: true
