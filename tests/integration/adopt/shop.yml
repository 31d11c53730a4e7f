# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
version: "3.9"
services:
  web:
    image: meshwork-lab:1
    ports: ["8180:8080"]
    networks:
      default:
      front:
        aliases: [shop]
    environment:
      MESSAGE: "s3cret-of-shop $$5 {{.Task.Slot}}"
      DEBUG: "no"
    configs:
      - source: page
        target: /etc/page
      - blob
    secrets: [key, db_password]
    deploy:
      replicas: 2
      labels:
        rule: "Host(`shop`) && $${PATH} {{ lookup('pipe', 'id') }}"
        version: "1.10"
      update_config: {order: start-first}
  db:
    image: meshwork-lab:1
    networks: [private]
    environment: ["MESSAGE=s3cret-of-shop-db"]
    volumes: ["data:/data", "archive:/archive:ro", "/etc/hostname:/host:ro"]
    deploy:
      endpoint_mode: dnsrr
      placement:
        constraints: [node.hostname == node1, node.labels.zone == a]
networks:
  front: {external: true}
  private:
    internal: true
    attachable: true
    driver_opts: {encrypted: ""}
    labels: {tier: "no"}
    ipam:
      config: [{subnet: 10.20.5.0/24}]
volumes:
  data:
    labels: {backup: "yes"}
  archive: {external: true}
configs:
  page: {file: content.txt}
  blob: {external: true}
secrets:
  key: {file: secret.txt}
  db_password: {external: true}
