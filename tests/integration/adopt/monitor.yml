# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
version: "3.9"
services:
  probe:
    image: meshwork-lab:1
    entrypoint: [sh, -c]
    command: ["sleep 100000 # $$HOME"]
    hostname: "{{.Node.Hostname}}"
    user: "10"
    working_dir: /tmp
    init: true
    read_only: true
    stop_signal: SIGKILL
    stop_grace_period: 2s
    cap_add: [NET_ADMIN]
    sysctls: {net.core.somaxconn: 1024}
    ulimits:
      nofile: {soft: 1024, hard: 2048}
    extra_hosts: ["db:10.1.1.1"]
    dns: [10.97.0.1]
    dns_search: [example.org]
    labels: {mode: "0755"}
    healthcheck: {disable: true}
    logging:
      driver: json-file
      options: {max-size: 1m}
    networks: [metrics]
    ports:
      - {target: 8080, published: 9200, mode: host}
    volumes:
      - type: tmpfs
        target: /cache
        tmpfs: {size: 1048576}
    deploy:
      mode: global
      placement:
        constraints: [node.role == worker]
      restart_policy: {condition: on-failure, max_attempts: 3}
  idle:
    image: meshwork-lab:1
    networks: [metrics]
    healthcheck:
      test: [CMD, "true"]
      interval: 1m
    deploy:
      replicas: 0
      resources:
        limits: {cpus: "0.5", memory: 64M}
        reservations: {memory: 16M}
      rollback_config: {parallelism: 2}
      placement:
        max_replicas_per_node: 1
        preferences: [{spread: node.labels.zone}]
networks:
  metrics: {name: metrics}
