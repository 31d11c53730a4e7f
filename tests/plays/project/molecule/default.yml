# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Build the swarm
  ansible.builtin.import_playbook: meshwork.swarm.site

- name: Remove the standalone container and its volume
  hosts: node2
  gather_facts: false
  become: true
  tasks:
    - name: Remove the container
      meshwork.swarm.containers:
        containers: [{name: cache, state: absent}]

    - name: Remove the volume
      meshwork.swarm.volumes:
        volumes: [{name: cache-data, state: absent}]

- name: Remove the swarm
  hosts: swarm
  gather_facts: false
  become: true
  roles:
    - role: meshwork.swarm.reset
      reset_confirmation: remove the swarm
