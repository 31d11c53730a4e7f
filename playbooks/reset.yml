# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# ansible-playbook -i inventory playbooks/reset.yml
- name: Remove the swarm from all hosts
  hosts: "{{ query('meshwork.swarm._hosts', playbook='reset') }}"
  strategy: linear
  gather_facts: false
  become: true
  vars_prompt:
    - name: reset_confirmation
      prompt: "This removes the swarm with all services, networks, secrets and configs, and the timers of backups and jobs. To continue, type: remove the swarm"
      private: false
  tasks:
    - name: Gather facts
      ansible.builtin.import_tasks: tasks/facts.yml

    - name: Make the changes
      block:
        - name: Run the role reset
          ansible.builtin.import_role:
            name: meshwork.swarm.reset
      always:
        - name: Release the locks
          ansible.builtin.import_tasks: tasks/unlock.yml

    - name: Show the result
      meshwork.swarm._show:
        outcome: reset_outcome
      run_once: true
