# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Zürich
swarm:
  vars:
    swarm_labels: [db, zone=a]
    swarm_networks:
      - {name: front, subnet: 10.20.1.0/24, gateway: 10.20.1.1}
    swarm_services:
      - name: web
        image: nginx:1.27
        command: nginx -g 'daemon off;'
        networks: [front]
        publish: ["8080:80", "53:53/udp"]
        env: {CITY: Zürich, TAG: 1.10, PORT: 8080}
        labels: [traefik.enable=true]
        secrets:
          - db
          - source: key
            mode: "0400"
        mounts: ["data:/data:ro"]
        healthcheck:
          test: curl -f localhost
  hosts:
    node1:
