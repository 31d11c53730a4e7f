# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# ansible-playbook -i inventory.yml meshwork.swarm.list_snapshots
- name: List the snapshots of the backups
  hosts: "{{ query('meshwork.swarm._hosts', playbook='list_snapshots') }}"
  strategy: linear
  gather_facts: false
  become: true
  tasks:
    - name: Gather facts
      ansible.builtin.import_tasks: tasks/facts.yml

    - name: List the snapshots
      ansible.builtin.import_role:
        name: meshwork.swarm.restore_volume
        tasks_from: list
