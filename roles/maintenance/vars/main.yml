# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The modules daemon_config and gwbridge read this file, too.
maintenance_file: /var/lib/meshwork-swarm/availability
__maintenance_node: "{{ maintenance_info.nodes | default([]) | meshwork.swarm._node_status(maintenance_node_id) }}"
__maintenance_allowed: "{{ maintenance_allow_interruption | default(none) }}"
__maintenance_majority_lost: "{{ maintenance_info.nodes | meshwork.swarm._majority_lost(maintenance_node_id, __maintenance_allowed) }}"
__maintenance_key: "{{ maintenance_key.unlock_key | default('', true) }}"
# Several workers can be drained together.
__maintenance_nodes:
  - host: "{{ maintenance_host }}"
    node_id: "{{ maintenance_node_id }}"
    availability: "{{ maintenance_availability }}"
__maintenance_hosts: ["{{ maintenance_host }}"]
__maintenance_servers: "{{ __maintenance_nodes | meshwork.swarm._server_names(maintenance_info.nodes) }}"
