# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# ansible-playbook -i inventory.yml meshwork.swarm.reboot
# Drains and reboots the workers in batches, then the managers one at a time.
- name: Reboot the hosts of the swarm
  hosts: "{{ query('meshwork.swarm._hosts', playbook='reboot') }}"
  strategy: linear
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Make the changes
      block:
        - name: Run the role reboot
          ansible.builtin.import_role:
            name: meshwork.swarm.reboot
      always:
        - name: Release the locks
          ansible.builtin.import_tasks: tasks/unlock.yml

    - name: Show the result
      meshwork.swarm._show:
        outcome: reboot_outcome
      run_once: true
