# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Without firewalld, which the hosts lack.
swarm_ingress: {subnet: 10.41.0.0/24, gateway: 10.41.0.1}
swarm_networks:
  - {name: private, subnet: 10.41.1.0/24, encrypted: true, attachable: true}
  - {name: plain, subnet: 10.41.2.0/24, attachable: true}
swarm_services:
  - {name: web, image: 'meshwork-lab:1', networks: [private], publish: ['8080:8080'], placement: {constraints: [node.role == worker]}}
swarm_containers:
  - {name: 'store-{{ inventory_hostname }}', image: 'meshwork-lab:1', env: {MESSAGE: 'records of {{ inventory_hostname }}'}, networks: [private, plain]}
