# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
swarm_networks:
  - {name: back, subnet: 10.20.2.0/24, encrypted: true}

swarm_services:
  - name: web
    image: nginx:1.27
    replicas: 2
    networks: [back]
    publish: ["8080:80"]
  - name: proxy
    image: nginx:1.27
    mode: global
    networks: [back]
    publish: [{published_port: 80, target_port: 80, mode: host}]

swarm_ingress: {subnet: 10.20.0.0/24}

swarm_published:
  - {port: 8080, sources: [peers, 198.51.100.0/24]}
