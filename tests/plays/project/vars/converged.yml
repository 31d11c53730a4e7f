# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# node1 has the default backend.
firewall_backend: "{{ 'auto' if inventory_hostname == 'node1' else 'nftables' }}"
engine_daemon: {max-concurrent-downloads: 4}
host_sysctls: {net.netfilter.nf_conntrack_max: 131072}
swarm_settings: {task_history_retention_limit: 3}
swarm_labels: {zone: a}
swarm_ingress: {subnet: 10.20.0.0/24}
swarm_networks:
  - {name: front, subnet: 10.20.1.0/24, attachable: true}
  - {name: back, subnet: 10.20.2.0/24, encrypted: true}
  - {name: unused, subnet: 10.20.3.0/24}
swarm_volumes: [{name: data}]
swarm_secrets: [{name: key, content: first-password}]
swarm_configs: [{name: page, content: hello}]
swarm_services:
  - {name: "{{ team }}", image: "web:1", networks: [back], secrets: [key], configs: [page], publish: ["8080:80"]}
  - {name: retired, image: "retired:1"}
swarm_stacks: [{name: shop, files: [compose.yml], env: {TAG: "1"}}]
swarm_containers: [{name: agent, image: "agent:1"}]
swarm_published: [{port: 8080, sources: [192.0.2.0/24]}]
