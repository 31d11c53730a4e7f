# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
swarm_settings: {default_addr_pool: [10.30.0.0/16], subnet_size: 24, task_history_retention_limit: 3}
swarm_ingress: {subnet: 10.20.0.0/24, gateway: 10.20.0.1}
swarm_networks:
  - {name: front, subnet: 10.20.1.0/24, gateway: 10.20.1.1, attachable: true}
  - {name: back, subnet: 10.20.2.0/24, gateway: 10.20.2.1, encrypted: true}
swarm_services:
  - name: web
    image: 'meshwork-lab:1'
    replicas: 2
    networks: [{name: front, aliases: [www]}, back]
    publish: ['8080:8080']
    update_config: {order: start-first}
  - {name: api, image: 'meshwork-lab:1', replicas: 2, endpoint_mode: dnsrr, networks: [back]}
  - name: agent
    image: 'meshwork-lab:1'
    mode: global
    networks: [front]
    publish: [{target_port: 8080, published_port: 9100, mode: host}]
    placement: {constraints: [node.role == worker]}
swarm_volumes:
  - {name: cache-data, driver_opts: {type: tmpfs, device: tmpfs, o: size=1m}}
  - {path: /srv/cache, owner: www-data, mode: '0750'}
swarm_containers:
  - {name: cache, image: 'meshwork-lab:1', networks: [front], publish: ['127.0.0.1:8700:8080'], mounts: ['cache-data:/data', '/srv/cache:/files:ro']}
