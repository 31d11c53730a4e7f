# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The integration tests use the cluster afterwards, and expect only that of inventories/lab.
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
