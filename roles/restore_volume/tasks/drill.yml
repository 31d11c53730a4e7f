# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# No task here stops a service or replaces data, whatever the variables say.
- name: Find a live manager
  ansible.builtin.include_role:
    name: meshwork.swarm.live_manager
  vars:
    live_manager_gather: [nodes]
    live_manager_needs: [swarm, manager]

# plan.yml and build.yml read these results by the names that the role move_volume gives them in a restore
- name: Plan the drill
  run_once: true
  block:
    - name: Check the variables  # noqa: var-naming[no-role-prefix]
      meshwork.swarm._decide:
        what: drill
      register: move_volume_request

    - name: Find the node that gets the data  # noqa: var-naming[no-role-prefix]
      meshwork.swarm._service_location:
        request: "{{ move_volume_request.location }}"
      register: move_volume_found
      delegate_to: "{{ live_manager_host }}"

    - name: Choose the snapshot
      ansible.builtin.import_tasks: plan.yml

- name: Make the drill
  run_once: true
  when: not ansible_check_mode
  block:
    - name: Restore the snapshot beside the data
      ansible.builtin.import_tasks: build.yml
  always:
    - name: Remove what is temporary
      ansible.builtin.import_tasks: clean.yml

- name: Show the result
  meshwork.swarm._show:
    result: "{{ restore_volume_proved.lines }}"
  run_once: true
  when: not ansible_check_mode
