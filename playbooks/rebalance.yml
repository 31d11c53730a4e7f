# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# ansible-playbook -i inventory.yml meshwork.swarm.rebalance
# Moves tasks to nodes that have too few, where this costs no request.
- name: Spread the tasks evenly
  hosts: "{{ query('meshwork.swarm._hosts', playbook='rebalance') }}"
  strategy: linear
  gather_facts: false
  become: true
  tasks:
    - name: Make the changes
      block:
        - name: Run the role rebalance
          ansible.builtin.import_role:
            name: meshwork.swarm.rebalance
      always:
        - name: Release the locks
          ansible.builtin.import_tasks: tasks/unlock.yml

    - name: Show the result
      meshwork.swarm._show:
        outcome: rebalance_outcome
      run_once: true
