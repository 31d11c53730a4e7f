# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The network unused and the service retired have no entry any more.
engine_daemon: {max-concurrent-downloads: 6}
host_sysctls: {net.netfilter.nf_conntrack_max: 262144}
swarm_settings: {task_history_retention_limit: 2}
swarm_labels: {zone: b}
swarm_networks:
  - {name: front, subnet: 10.20.1.0/24, attachable: true}
  - {name: back, subnet: 10.20.2.0/24, encrypted: true}
  - {name: "{{ team }}-cache", subnet: 10.20.4.0/24}
swarm_volumes: [{name: data}, {name: cache}]
swarm_secrets: [{name: key, content: second-password}]
swarm_services:
  - {name: "{{ team }}", image: "web:2", networks: [back], secrets: [key], configs: [page], publish: ["8080:80"]}
  - {name: tick, image: "web:2", mode: replicated-job, labels: {meshwork.swarm.schedule: "03:00"}}
swarm_stacks: [{name: shop, files: [compose.yml], env: {TAG: "2"}}]
swarm_containers: [{name: agent, image: "agent:2"}]
