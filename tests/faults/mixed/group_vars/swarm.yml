# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
swarm_published:
  - port: 8443
    sources: [10.99.0.0/24]

swarm_services:
  - name: everywhere
    image: meshwork-lab:1
    mode: global
    networks: [front, back]
    publish: ["8080:8080", "8081:8080"]
  - name: api
    image: meshwork-lab:1
    replicas: 2
    endpoint_mode: dnsrr
    networks: [back]
  - name: admin
    image: meshwork-lab:1
    networks: [front]
    publish: ["8443:8080"]
  - name: agent
    image: meshwork-lab:1
    mode: global
    networks: [front]
    publish:
      - target_port: 8080
        published_port: 9100
        mode: host
