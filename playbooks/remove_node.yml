# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# ansible-playbook -i inventory playbooks/remove_node.yml -e removal_node=worker2
# Run it for all hosts of the swarm: another manager does the work, and only the named node is removed.
- name: Remove a node from the swarm
  hosts: "{{ query('meshwork.swarm._hosts', playbook='remove_node') }}"
  strategy: linear
  gather_facts: false
  become: true
  tasks:
    - name: Gather facts
      ansible.builtin.import_tasks: tasks/facts.yml

    - name: Make the changes
      block:
        - name: Run the role removal
          ansible.builtin.import_role:
            name: meshwork.swarm.removal
      always:
        - name: Release the locks
          ansible.builtin.import_tasks: tasks/unlock.yml

    - name: Show the result
      meshwork.swarm._show:
        outcome: remove_node_outcome
      run_once: true
