# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# ansible-playbook -i inventory.yml meshwork.swarm.move_volume -e move_volume_service=db -e move_volume_node=worker2
- name: Move a service with its data to another node
  hosts: "{{ query('meshwork.swarm._hosts', playbook='move_volume') }}"
  strategy: linear
  gather_facts: false
  become: true
  tasks:
    - name: Make the changes
      block:
        - name: Run the role move_volume
          ansible.builtin.import_role:
            name: meshwork.swarm.move_volume
      always:
        - name: Release the locks
          ansible.builtin.import_tasks: tasks/unlock.yml

    - name: Fail for the faults that the playbook cannot mend
      meshwork.swarm._show:
        faults: true
      run_once: true
