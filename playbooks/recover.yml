# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# ansible-playbook -i inventory playbooks/recover.yml -e recover_node=manager1
- name: Recover a swarm that has lost the majority of its managers
  hosts: "{{ query('meshwork.swarm._hosts', playbook='recover') }}"
  strategy: linear
  gather_facts: false
  become: true
  vars_prompt:
    - name: recover_confirmation
      prompt: "This makes recover_node the only manager. Do not start a majority of the lost managers again. To continue, type: force a new cluster"
      private: false
  tasks:
    - name: Gather facts
      ansible.builtin.import_tasks: tasks/facts.yml

    - name: Make the changes
      block:
        - name: Run the role recover
          ansible.builtin.import_role:
            name: meshwork.swarm.recover
      always:
        - name: Release the locks
          ansible.builtin.import_tasks: tasks/unlock.yml

    - name: Show the result
      meshwork.swarm._show:
        outcome: recover_outcome
      run_once: true
