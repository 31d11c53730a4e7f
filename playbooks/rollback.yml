# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# ansible-playbook -i inventory meshwork.swarm.rollback -e stack=shop
- name: Return to the earlier release
  hosts: "{{ query('meshwork.swarm._hosts', 'managers_first', playbook='rollback') }}"
  strategy: linear
  gather_facts: false
  become: true
  vars:
    __stacks_kind: rollback
  tasks:
    - name: Make the changes
      block:
        - name: Plan and apply the rollback
          ansible.builtin.import_role:
            name: meshwork.swarm.stacks
            tasks_from: deploy
            rolespec_validate: false
      always:
        - name: Release the locks
          ansible.builtin.import_tasks: tasks/unlock.yml
        - name: Show what a failed run has applied
          ansible.builtin.import_tasks: ../roles/site/tasks/failure.yml

    - name: Show the result
      meshwork.swarm._show:
        outcome: site_outcome
      run_once: true
      when: site_plan._includes | length > 0
