# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
swarm_settings:
  default_addr_pool: [10.30.0.0/16]
  subnet_size: 24
  autolock_managers: false

swarm_ingress:
  subnet: 10.20.0.0/24
  gateway: 10.20.0.1

swarm_networks:
  - name: front
    subnet: 10.20.1.0/24
  - name: back
    subnet: 10.20.2.0/24
    encrypted: true

# Only the hosts of the group edge can reach the published port.
swarm_published:
  - port: 8080
    protocol: tcp
    sources: [192.0.2.31, 192.0.2.32]

# Define vault_web_session_key with Ansible Vault. New content causes a rolling update of the services that use the secret.
swarm_secrets:
  - name: web_session_key
    content: "{{ vault_web_session_key }}"

swarm_configs:
  - name: web_conf
    content: |
      server {
        listen 80;
        location = /healthz { return 204; }
        location / { root /usr/share/nginx/html; }
      }

swarm_services:
  - name: web
    image: nginx:1.27
    replicas: 4
    networks: [front, back]
    publish: ["8080:80"]
    secrets:
      - source: web_session_key
        mode: '0400'
    configs:
      - source: web_conf
        target: /etc/nginx/conf.d/default.conf
    # playbooks/edge.yml reads these labels
    labels:
      io.meshwork.edge.host: www.example.org
      io.meshwork.edge.check: /healthz
    healthcheck:
      test: curl -fsS http://localhost/healthz
      interval: 5s
    update_config:
      order: start-first
    placement:
      constraints: [node.role == worker]
