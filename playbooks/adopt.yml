# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# ansible-playbook -i manager1, playbooks/adopt.yml -e adopt_path=inventories/production --ask-vault-pass
# One manager is enough. Add the other nodes for their containers, volumes and local networks.
- name: Check the inventory
  hosts: localhost
  strategy: linear
  gather_facts: false
  tasks:
    - name: Check that a host is given
      meshwork.swarm._show:
        error: "The inventory has no hosts. Name a manager with -i, and write a comma after it, such as `-i manager1,`."
      when: not groups.all

- name: Write the inventory of an existing swarm
  hosts: "{{ query('meshwork.swarm._hosts', 'all', playbook='adopt') }}"
  strategy: linear
  gather_facts: false
  become: true
  tasks:
    # no_log would hide the errors of SSH. The last task lists the hosts that could not be read.
    - name: Connect to the host
      ansible.builtin.ping:
      register: __adopt_connected
      # the last task reports each host that failed
      ignore_errors: true
      ignore_unreachable: true

    - name: Read the Engine
      meshwork.swarm._engine_documents:
      register: __adopt_read
      when: __adopt_connected.ping is defined
      no_log: true
      # the last task reports each host that failed
      ignore_errors: true
      ignore_unreachable: true

    - name: Write the inventory
      meshwork.swarm._adopt:
        path: "{{ adopt_path | default(omit) }}"
        encrypt: "{{ adopt_encrypt | default(true) | bool }}"
      run_once: true
