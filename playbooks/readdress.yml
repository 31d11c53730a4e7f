# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# ansible-playbook -i inventory playbooks/readdress.yml --check
# ansible-playbook -i inventory playbooks/readdress.yml
# The new addresses are in the inventory: swarm_address, swarm_data_path_addr, swarm_listen_addr.
- name: Move the nodes to the addresses in the inventory
  hosts: "{{ query('meshwork.swarm._hosts', playbook='readdress') }}"
  strategy: linear
  gather_facts: false
  become: true
  tasks:
    - name: Gather facts
      ansible.builtin.import_tasks: tasks/facts.yml

    - name: Make the changes
      block:
        - name: Run the role readdress
          ansible.builtin.import_role:
            name: meshwork.swarm.readdress
      always:
        - name: Release the locks
          ansible.builtin.import_tasks: tasks/unlock.yml

    - name: Show the result
      meshwork.swarm._show:
        outcome: readdress_outcome
      run_once: true
