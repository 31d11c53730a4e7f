# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The examples of the roles that have variables of their own, and the roles that no other play has
- hosts: swarm
  become: true
  roles:
    - meshwork.swarm.validate
    - meshwork.swarm.preflight
    - role: meshwork.swarm.cluster
    - role: meshwork.swarm.ingress
    - role: meshwork.swarm.networks
    - role: meshwork.swarm.images
    - role: meshwork.swarm.services
    - role: meshwork.swarm.stacks
    - meshwork.swarm.checks
  vars:
    swarm_settings: {default_addr_pool: [10.30.0.0/16], subnet_size: 24}
    swarm_ingress: {subnet: 10.20.0.0/24, gateway: 10.20.0.1}
    swarm_networks: [{name: back, subnets: [{subnet: 10.20.2.0/24}], encrypted: true}]
    swarm_services: [{name: web, image: "nginx:1.27", replicas: 3, publish: [{target_port: 80, published_port: 8080}]}]
    swarm_stacks: [{name: shop, files: [compose.yml], env: {TAG: "1.4"}}]
