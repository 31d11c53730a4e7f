# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# ansible-playbook -i inventory.yml meshwork.swarm.upgrade
# Drains the nodes in turn, upgrades their packages, and reboots those that need it.
- name: Upgrade the hosts of the swarm
  hosts: "{{ query('meshwork.swarm._hosts', playbook='upgrade') }}"
  strategy: linear
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Make the changes
      block:
        - name: Run the role upgrade
          ansible.builtin.import_role:
            name: meshwork.swarm.upgrade
      always:
        - name: Release the locks
          ansible.builtin.import_tasks: tasks/unlock.yml

    - name: Show the result
      meshwork.swarm._show:
        outcome: upgrade_outcome
      run_once: true
