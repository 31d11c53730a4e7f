# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# ansible-playbook -i manager1, playbooks/adopt.yml -e adopt_path=inventories/production
# One manager is enough. Add the other nodes for their containers, volumes and local networks.
- name: Write the inventory of an existing swarm
  hosts: all
  strategy: linear
  gather_facts: false
  become: true
  tasks:
    # the next task reports the hosts that could not be read
    - name: Read the Engine
      meshwork.swarm._engine_documents:
      register: __adopt_read
      no_log: true
      ignore_errors: true
      ignore_unreachable: true

    - name: Write the inventory
      meshwork.swarm._adopt:
        path: "{{ adopt_path | default(omit) }}"
      run_once: true
