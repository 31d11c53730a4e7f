# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Remove the containers and their network
  hosts: localhost
  gather_facts: false
  vars:
    ansible_connection: local
    ansible_become: false
  tasks:
    # by their label, since the inventory can have changed
    - name: List the containers
      ansible.builtin.command: docker ps --all --quiet --filter label=molecule.swarm={{ scenario_name }}
      register: containers
      changed_when: false  # the command only reads

    - name: Remove the containers with their volumes
      ansible.builtin.command: docker rm --force --volumes {{ containers.stdout_lines | join(' ') }}
      when: containers.stdout_lines | length > 0
      changed_when: true

    - name: Remove the network
      ansible.builtin.command: docker network prune --force --filter label=molecule.swarm={{ scenario_name }}
      register: pruned
      changed_when: pruned.stdout | length > 0
