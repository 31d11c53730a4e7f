# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# start_interval needs Engine 25.0.
check_timing: &timing {interval: 30s, timeout: 20s, start_period: 5m, start_interval: 3s}

# A new Traefik waits for its certificate.
services_wait_timeout: 600

# The health check of app needs no database, or Docker would restart app whenever db is down. These checks do need it.
swarm_checks:
  - {service: app, port: "{{ app_port }}", path: "{{ app_check_path }}", timeout: 20}
  - {service: files, port: "{{ app_port }}", path: "{{ app_check_path }}", timeout: 20}

swarm_services:
  # The routing mesh would hide the addresses of the clients. So each manager runs Traefik, with ports in host mode.
  - name: traefik
    image: traefik:3.7
    mode: global
    placement: {constraints: [node.role == manager]}
    publish:
      - {published_port: 80, target_port: 80, mode: host}
      - {published_port: 443, target_port: 443, mode: host}
    networks: [front, monitoring]
    env: "{{ acme_env }}"
    secrets: [dns_token]
    configs: [{source: traefik, target: /etc/traefik/traefik.yml}]
    mounts: ["/var/run/docker.sock:/var/run/docker.sock:ro", "/var/lib/traefik:/acme"]
    # Traefik serves for 8 s after the stop signal, and then gives open requests 10 s.
    stop_grace_period: 20s
    # A new node gets its own certificate.
    labels: {meshwork.swarm.disposable: /var/lib/traefik}
    # Traefik does not repeat a failed order. Without a certificate, its node does not take the floating address,
    # and Docker replaces the task after start_period.
    healthcheck:
      interval: 30s
      timeout: 20s
      start_period: 15m
      start_interval: 3s
      test: [CMD-SHELL, "grep -qF '\"{{ public_name }}\"' /acme/acme.json && wget -q -O /dev/null http://127.0.0.1:8080/ping"]
    on_failure: rollback

  - name: app
    image: "{{ app_image }}"
    replicas: 2
    networks: [front, back]
    env: {PGHOST: db, PGUSER: postgres}
    secrets: [db_password, token]
    labels:
      traefik.enable: "true"
      # Traefik sends requests to the virtual IP, which never has a stopped task.
      traefik.swarm.lbswarm: "true"
      traefik.http.routers.app.rule: Host(`{{ public_name }}`)
      traefik.http.routers.app.entrypoints: websecure
      traefik.http.routers.app.tls.certresolver: acme
      traefik.http.services.app.loadbalancer.server.port: "{{ app_port }}"
    healthcheck:
      <<: *timing
      test: "{{ app_healthcheck }}"
    update_config: {order: start-first}
    on_failure: rollback

  # A volume is on one node, so one more task of the application serves the uploads.
  # If yours stores no files, remove this service and the backup uploads.
  - name: files
    image: "{{ app_image }}"
    networks: [front, back]
    env: {PGHOST: db, PGUSER: postgres}
    secrets: [db_password, token]
    mounts: ["uploads:/uploads"]
    labels:
      meshwork.swarm.concurrent: uploads
      traefik.enable: "true"
      traefik.swarm.lbswarm: "true"
      traefik.http.routers.files.rule: Host(`{{ public_name }}`) && PathPrefix(`/files/`)
      traefik.http.routers.files.entrypoints: websecure
      traefik.http.routers.files.tls: "true"
      traefik.http.services.files.loadbalancer.server.port: "{{ app_port }}"
    healthcheck:
      <<: *timing
      test: "{{ app_healthcheck }}"
    update_config: {order: start-first}
    on_failure: rollback

  - name: db
    # Another release of Debian can sort text differently, which damages indexes.
    image: postgres:17-trixie
    # A virtual IP resets connections that were idle for 15 minutes.
    endpoint_mode: dnsrr
    networks: [back]
    env: {POSTGRES_PASSWORD_FILE: /run/secrets/db_password}
    secrets: [db_password]
    mounts:
      - db:/var/lib/postgresql/data
      # Docker's 64 MiB are too few for parallel queries.
      - {type: tmpfs, target: /dev/shm, tmpfs_options: {size: 256M}}
    # While the image creates a new database, a temporary server answers on the socket, but not over TCP.
    healthcheck:
      <<: *timing
      test: [CMD, pg_isready, --host, 127.0.0.1, --username, postgres]
    stop_grace_period: 1m

  # Each manager runs its own Prometheus, so the alert for a dead node does not die with that node.
  - name: prometheus
    image: prom/prometheus:v2.53.3
    mode: global
    placement: {constraints: [node.role == manager]}
    args: [--config.file=/etc/prometheus/prometheus.yml, --storage.tsdb.path=/prometheus, --storage.tsdb.retention.size=5GB]
    publish: [{published_port: 9090, target_port: 9090, mode: host}]
    networks: [monitoring]
    configs:
      - {source: prometheus, target: /etc/prometheus/prometheus.yml}
      - {source: alerts, target: /etc/prometheus/alerts.yml}
    mounts: ["prometheus:/prometheus"]
    labels: {meshwork.swarm.disposable: prometheus}

  - name: alertmanager
    image: prom/alertmanager:v0.28.1
    args: [--config.file=/etc/alertmanager/alertmanager.yml, --storage.path=/alertmanager, --cluster.listen-address=]
    publish: ["9093:9093"]
    networks: [monitoring]
    secrets: [alert_url]
    configs: [{source: alertmanager, target: /etc/alertmanager/alertmanager.yml}]

  - name: node-exporter
    image: prom/node-exporter:v1.9.0
    mode: global
    args: [--path.rootfs=/host, --collector.textfile.directory=/host/var/lib/node_exporter]
    networks: [host]
    mounts: [{type: bind, source: /, target: /host, read_only: true, bind_options: {propagation: rslave}}]
