# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# ansible-playbook -i inventory playbooks/backup.yml
# Run it for all hosts of the swarm. Docker stops on one manager for some seconds.
- name: Back up the state of the swarm
  hosts: "{{ query('meshwork.swarm._hosts', playbook='backup') }}"
  strategy: linear
  gather_facts: false
  become: true
  tasks:
    - name: Gather facts
      ansible.builtin.import_tasks: tasks/facts.yml

    - name: Make the changes
      block:
        - name: Run the role backup
          ansible.builtin.import_role:
            name: meshwork.swarm.backup
      always:
        - name: Release the locks
          ansible.builtin.import_tasks: tasks/unlock.yml

    - name: Show the result
      meshwork.swarm._show:
        outcome: backup_outcome
      run_once: true
