# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Each result has the name of its module. On a new swarm, the second host joins.
- {meshwork.swarm.daemon_config: {settings: "{{ engine_daemon }}"}, register: daemon_config_result}
- {meshwork.swarm.host: {sysctls: "{{ host_sysctls }}"}, register: host_result}
- meshwork.swarm.firewall:
    role: "{{ 'manager' if inventory_hostname == 'node1' else 'worker' }}"
    backend: "{{ firewall_backend }}"
    peers: [10.97.0.11, 10.97.0.12]
    encrypted: true
    published: "{{ swarm_published }}"
  register: firewall_result
# A member of a swarm must refuse.
- {meshwork.swarm.gwbridge: {subnets: [{subnet: 172.31.240.0/24}]}, register: gwbridge_result, ignore_errors: true}
- meshwork.swarm.cluster: "{{ swarm_settings | combine({'advertise_addr': ansible_host}) }}"
  register: cluster_result
  when: &manager inventory_hostname == 'node1'
- {meshwork.swarm.cluster_info: {gather: [join_tokens]}, register: cluster_info_result, when: *manager}
- meshwork.swarm.membership:
    role: worker
    remote_addrs: ["10.97.0.11:2377"]
    advertise_addr: "{{ ansible_host }}"
    join_token: "{{ hostvars.node1.cluster_info_result.join_tokens.worker }}"
  register: membership_result
  when: inventory_hostname == 'node2'
- {meshwork.swarm.nodes: {nodes: [{name: node2, labels: "{{ swarm_labels }}"}]}, register: nodes_result, when: *manager}
- {meshwork.swarm.ingress_network: {subnets: ["{{ swarm_ingress }}"]}, register: ingress_network_result, when: *manager}
- meshwork.swarm.networks: {networks: "{{ swarm_networks }}", exclusive: "{{ networks_exclusive | default(false) }}"}
  register: networks_result
  when: *manager
- {meshwork.swarm.volumes: {volumes: "{{ swarm_volumes }}"}, register: volumes_result}
- {meshwork.swarm.secrets: {secrets: "{{ swarm_secrets }}"}, register: secrets_result, when: *manager}
- {meshwork.swarm.configs: {configs: "{{ swarm_configs }}"}, register: configs_result, when: *manager}
- meshwork.swarm.services: {services: "{{ swarm_services }}", exclusive: "{{ services_exclusive | default(false) }}"}
  register: services_result
  when: *manager
- {meshwork.swarm.stacks: {stacks: "{{ swarm_stacks }}"}, register: stacks_result, when: *manager}
- {meshwork.swarm.containers: {containers: "{{ swarm_containers }}"}, register: containers_result}
- {meshwork.swarm.attachments: {attachments: [{container: agent, network: front}]}, register: attachments_result, when: *manager}
# The hosts have no Raft log, so both must refuse.
- {meshwork.swarm.backup: {path: /root/swarm.tar.gz}, register: backup_result, when: *manager, ignore_errors: true}
- {meshwork.swarm.restore: {path: /root/swarm.tar.gz, checksum: "{{ 'a' * 64 }}"}, register: restore_result, when: *manager, ignore_errors: true}
