# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
services:
  pages:
    image: meshwork-lab:1
    environment: {MESSAGE: "version ${VERSION}", DRAIN: "6"}
    networks: [front]
    healthcheck: {test: "wget -q -O /dev/null http://127.0.0.1:8080/", interval: 5s}
    deploy:
      update_config: {order: start-first}
      placement: {constraints: [node.role == worker]}
      labels:
        - traefik.enable=true
        - traefik.http.routers.web.rule=PathPrefix(`/`)
        - traefik.http.services.web.loadbalancer.server.port=8080
        - traefik.swarm.lbswarm=true
networks:
  front: {external: true}
