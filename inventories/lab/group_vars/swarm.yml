# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The cluster that `make demo` creates on the nodes of the lab.
swarm_settings:
  default_addr_pool: [10.30.0.0/16]
  subnet_size: 24
  task_history_retention_limit: 3

# The ingress network of the routing mesh
swarm_ingress:
  subnet: 10.20.0.0/24
  gateway: 10.20.0.1

swarm_networks:
  - name: front
    subnet: 10.20.1.0/24
    gateway: 10.20.1.1
    attachable: true
  - name: back
    subnet: 10.20.2.0/24
    gateway: 10.20.2.1
    encrypted: true

swarm_services:
  # port 8080 answers on every node
  - name: web
    image: meshwork-lab:1
    replicas: 2
    networks:
      - name: front
        aliases: [www]
      - back
    publish: ["8080:8080"]
    update_config:
      order: start-first
  # web reaches api over the encrypted network, without a virtual IP
  - name: api
    image: meshwork-lab:1
    replicas: 2
    endpoint_mode: dnsrr
    networks: [back]
  # port 9100 answers only on the nodes with a task, which are the workers
  - name: agent
    image: meshwork-lab:1
    mode: global
    networks: [front]
    publish:
      - target_port: 8080
        published_port: 9100
        mode: host
    placement:
      constraints: [node.role == worker]
