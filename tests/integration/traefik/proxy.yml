# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
services:
  traefik:
    image: traefik:3
    command:
      - --providers.swarm
      - --providers.swarm.exposedbydefault=false
      - --entrypoints.web.address=:8300
      - --api.insecure
      - --global.checknewversion=false
      - --global.sendanonymoususage=false
    ports: [{target: 8300, published: 8300, mode: host}]
    volumes: ["/var/run/docker.sock:/var/run/docker.sock:ro"]
    networks: [front]
    deploy:
      placement: {constraints: [node.role == manager]}
networks:
  front: {external: true}
