# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# README.md, docs/modules.md, and the application role of docs/start/roles.md
- hosts: swarm
  become: true
  vars:
    swarm_networks: [{name: private, subnet: 10.20.9.0/24, encrypted: true}]
  roles: [meshwork.swarm.host, meshwork.swarm.firewall, meshwork.swarm.networks]

- hosts: swarm_managers[0]
  become: true
  module_defaults:
    group/meshwork.swarm.swarm: {timeout: 30}
  tasks:
    - meshwork.swarm.networks:
        networks: [{name: second, subnet: 10.20.8.0/24, encrypted: true}]
    - meshwork.swarm.services:
        services: [{name: web, replicas: 6}]

- hosts: swarm
  become: true
  roles: [application]
