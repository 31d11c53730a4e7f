# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# ansible-playbook -i inventory playbooks/restore.yml -e restore_node=manager1 -e restore_archive=swarm-backups/ID-TIME.tar.gz
- name: Restore the state of a swarm
  hosts: "{{ query('meshwork.swarm._hosts', playbook='restore') }}"
  strategy: linear
  gather_facts: false
  become: true
  tasks:
    - name: Gather facts
      ansible.builtin.import_tasks: tasks/facts.yml

    - name: Make the changes
      block:
        - name: Run the role restore
          ansible.builtin.import_role:
            name: meshwork.swarm.restore
      always:
        - name: Release the locks
          ansible.builtin.import_tasks: tasks/unlock.yml

    - name: Fail for the faults that the playbook cannot mend
      meshwork.swarm._show:
        faults: true
      run_once: true
