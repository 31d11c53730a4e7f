# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# ansible-playbook -i inventory.yml meshwork.swarm.backup_volume -e backup_volume_backup=db
- name: Back up volumes, folders and databases now
  hosts: "{{ query('meshwork.swarm._hosts', playbook='backup_volume') }}"
  strategy: linear
  gather_facts: false
  become: true
  tasks:
    - name: Gather facts
      ansible.builtin.import_tasks: tasks/facts.yml

    - name: Choose the backups
      meshwork.swarm._decide:
        what: choose_backups
      register: __backup_volume_choice
      run_once: true

    - name: Create the backups
      meshwork.swarm._data_node:
        step: back_up
        backups: "{{ __backup_volume_choice.backups[inventory_hostname] }}"
      register: __backup_volume_made
      changed_when: __backup_volume_made.attempts | default([]) | rejectattr('error') | length > 0

    - name: Report the backups
      run_once: true
      block:
        - name: Collect the results
          meshwork.swarm._decide:
            what: judge_backups
          register: __backup_volume_result

        - name: Show the snapshots
          meshwork.swarm._show:
            result: "{{ __backup_volume_result.lines }}"

        - name: Fail if a backup is missing
          meshwork.swarm._show:
            error: "{{ __backup_volume_result.failures | join('\n') }}"
          when: __backup_volume_result.failures | length > 0
