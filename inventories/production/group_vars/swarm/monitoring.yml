# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The nodes come from the inventory. With discovery by Docker, a dead node would vanish instead of being down.
node_addresses: "{{ groups.swarm | map('extract', hostvars, 'ansible_host') }}"

prometheus_config:
  global: {scrape_interval: 1m, scrape_timeout: 30s, evaluation_interval: 30s}
  rule_files: [alerts.yml]
  alerting:
    alertmanagers: [{static_configs: [{targets: ["alertmanager:9093"]}]}]
  scrape_configs:
    - job_name: node
      static_configs: [{targets: "{{ node_addresses | map('regex_replace', '$', ':9100') }}"}]
    - job_name: engine
      static_configs: [{targets: "{{ node_addresses | map('regex_replace', '$', ':9323') }}"}]
    - job_name: traefik
      dns_sd_configs: [{names: [tasks.traefik], type: A, port: 8080}]

alertmanager_config:
  route: {receiver: team, group_by: [alertname]}
  receivers:
    - name: team
      webhook_configs: [{url_file: /run/secrets/alert_url}]

prometheus_alerts:
  groups:
    - name: swarm
      rules:
        - alert: NodeDown
          expr: up{job="node"} == 0
          for: 2m
          annotations: {summary: The node does not answer. Run the playbook doctor.}
        - alert: EngineDown
          expr: up{job="engine"} == 0
          for: 5m
          annotations: {summary: Docker does not answer on the node. Run the playbook doctor.}
        - alert: SwarmHasNoLeader
          expr: absent(swarm_manager_leader == 1)
          for: 2m
          annotations: {summary: The managers have no majority. Start the missing ones.}
        - alert: DiskAlmostFull
          expr: node_filesystem_avail_bytes{fstype=~"ext4|xfs|btrfs|zfs"} / node_filesystem_size_bytes < 0.1
          for: 15m
          annotations: {summary: Less than 10 % of the file system is free.}
        - alert: RequestsFail
          expr: sum(rate(traefik_service_requests_total{code=~"5.."}[5m])) / sum(rate(traefik_service_requests_total[5m])) > 0.05
          for: 5m
          annotations: {summary: More than 5 % of the requests fail. Read the logs of the services app and db.}
        - alert: CertificateMissingOrExpiring
          expr: up{job="traefik"} == 1 unless on (instance) (traefik_tls_certs_not_after - time() > 7 * 86400)
          for: 15m
          annotations: {summary: This Traefik has no certificate that is valid for another week. Read its log and restart its task.}
        - alert: TraefikMissing
          expr: (count(up{job="traefik"} == 1) or vector(0)) < {{ groups.swarm_managers | length }}
          for: 15m
          annotations: {summary: A manager has no healthy Traefik. Its log shows whether it has got no certificate.}
    # These need the metrics of the playbook doctor. Each node has a copy of them.
    - name: doctor
      rules:
        - alert: DoctorHasNotRun
          expr: absent(time() - meshwork_swarm_doctor_last_run_timestamp_seconds < 3 * 3600)
          for: 1h
          annotations: {summary: The metrics of the doctor are missing or old. A failed backup would raise no alert.}
        - alert: DoctorFoundProblems
          expr: min(meshwork_swarm_doctor_findings) > 0
          annotations: {summary: Run the playbook doctor to see the causes.}
        - alert: BackupFailedOrOverdue
          expr: min by (backup, host) (meshwork_swarm_backup_failed + meshwork_swarm_backup_overdue) > 0
          annotations: {summary: Read the journal of the unit meshwork-backup-NAME on the host.}
        - alert: BackupCannotBeRestored
          expr: min by (backup, host) (meshwork_swarm_backup_drill_failed + meshwork_swarm_backup_repository_damaged) > 0
          annotations: {summary: A drill has failed. Read the journal of the unit meshwork-drill-NAME on the host.}
