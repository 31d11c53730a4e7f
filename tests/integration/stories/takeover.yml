# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
x-job: &job
  image: meshwork-lab:1
  user: "0"
  volumes: ["/srv:/srv"]

services:
  web:
    image: meshwork-lab:1
    environment: {MESSAGE: "${MESSAGE}", DRAIN: "0"}
    ports: ["8081:8080"]
  migrate:
    <<: *job
    entrypoint: [sh, -c, "echo migrate >>/srv/runs"]
    deploy:
      mode: replicated-job
      placement: {constraints: [node.role == manager]}
  report:
    <<: *job
    entrypoint: [sh, -c, "echo report >>/srv/runs"]
    deploy:
      mode: replicated-job
      labels: {meshwork.swarm.schedule: "2099-01-01"}
      placement: {constraints: [node.role == manager]}

networks:
  default:
    driver_opts: {encrypted: ""}
