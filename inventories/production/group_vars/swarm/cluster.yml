# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
engine_daemon:
  metrics-addr: 0.0.0.0:9323
  registry-mirrors: "{{ registry_mirrors }}"

swarm_settings:
  default_addr_pool: [10.30.0.0/16]

swarm_ingress: {subnet: 10.20.0.0/24, encrypted: true}

swarm_gwbridge: {subnet: 172.31.240.0/24}

swarm_networks:
  - {name: front, subnet: 10.20.1.0/24, encrypted: true}
  - {name: back, subnet: 10.20.2.0/24, encrypted: true, internal: true}
  - {name: monitoring, subnet: 10.20.3.0/24, encrypted: true}

# Any client can reach 80 and 443. Prometheus reaches its own node from docker_gwbridge.
swarm_published:
  - {port: 9090, sources: ["{{ admin_subnet }}"]}
  - {port: 9093, sources: ["{{ admin_subnet }}"]}
  - {port: 9100, sources: [peers, "{{ swarm_gwbridge.subnet }}"]}
  - {port: 9323, sources: [peers, "{{ swarm_gwbridge.subnet }}"]}

swarm_floating_addresses:
  - {address: "{{ public_address }}", service: traefik, port: 443}

swarm_volumes:
  - {path: /var/lib/traefik, mode: "0700"}
  - {path: /var/lib/node_exporter}

swarm_secrets:
  - {name: db_password, content: "{{ vault_db_password }}"}
  - {name: token, content: "{{ vault_app_token }}"}
  - {name: dns_token, content: "{{ vault_dns_token }}"}
  - {name: alert_url, content: "{{ vault_alert_url }}"}

swarm_configs:
  - {name: traefik, content: "{{ traefik_config | to_nice_yaml }}"}
  - {name: prometheus, content: "{{ prometheus_config | to_nice_yaml }}"}
  - {name: alerts, content: "{{ prometheus_alerts | to_nice_yaml }}"}
  - {name: alertmanager, content: "{{ alertmanager_config | to_nice_yaml }}"}

# On new hosts, site restores the last snapshots before it starts these services.
swarm_backups:
  - name: db
    service: db
    database: postgres
    restore_on_create: true
    repository: "{{ restic_repository }}"
    password: "{{ vault_restic_password }}"
    env: "{{ restic_env }}"
    schedule: "03:00"
    test_schedule: Sun 05:00
    keep: &keep {last: 3, daily: 7, weekly: 4, monthly: 6}

  # After the database, so that the backup has each file that a row names.
  - name: uploads
    service: files
    volumes: [uploads]
    restore_on_create: true
    repository: "{{ restic_repository }}"
    password: "{{ vault_restic_password }}"
    env: "{{ restic_env }}"
    schedule: "04:00"
    test_schedule: Sun 06:00
    keep: *keep
