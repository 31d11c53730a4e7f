# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# ansible-playbook -i inventory.yml meshwork.swarm.restore_volume -e restore_volume_backup=db
- name: Restore a backup of volumes and folders
  hosts: "{{ query('meshwork.swarm._hosts', playbook='restore_volume') }}"
  strategy: linear
  gather_facts: false
  become: true
  tasks:
    - name: Make the changes
      block:
        - name: Run the role restore_volume
          ansible.builtin.import_role:
            name: meshwork.swarm.restore_volume
      always:
        - name: Release the locks
          ansible.builtin.import_tasks: tasks/unlock.yml

    - name: Fail for the faults that the playbook cannot mend
      meshwork.swarm._show:
        faults: true
      run_once: true
