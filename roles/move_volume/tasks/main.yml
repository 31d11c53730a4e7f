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

- name: Plan the move
  ansible.builtin.import_tasks: plan.yml
  run_once: true

- name: Apply the plan
  when: not ansible_check_mode
  block:
    - name: Note what answers
      ansible.builtin.include_role:
        name: meshwork.swarm.checks
        tasks_from: note

    - name: Move the service
      ansible.builtin.import_tasks: move.yml
      run_once: true

    - name: Compare with the note
      ansible.builtin.include_role:
        name: meshwork.swarm.checks
        tasks_from: compare
