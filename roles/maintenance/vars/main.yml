# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Several workers can go together.
__maintenance_nodes:
  - host: "{{ maintenance_host }}"
    node_id: "{{ maintenance_node_id }}"
    availability: "{{ maintenance_availability }}"
__maintenance_ids: "{{ __maintenance_nodes | map(attribute='node_id') }}"
__maintenance_resumed: []
__maintenance_hostnames: "{{ maintenance_info.nodes | default([]) | selectattr('id', 'in', __maintenance_ids) | map(attribute='hostname') }}"
# The names that the nodes can have in HAProxy.
__maintenance_servers: "{{ __maintenance_ids + __maintenance_hostnames }}"
__maintenance_storage: "{{ maintenance_mounts.storage | default({}) }}"
__maintenance_key: "{{ maintenance_key.unlock_key | default('', true) }}"
__maintenance_allowed: "{{ maintenance_allow_interruption | default(swarm_allow_interruption) | default(none) }}"
__maintenance_silent: "{{ maintenance_mesh.results | map(attribute='problems') | flatten | unique }}"
__maintenance_without_gwbridge: >-
  {{ maintenance_mesh.results | selectattr('lacks_gwbridge', 'defined') | selectattr('lacks_gwbridge') | map(attribute='__maintenance_each.host') }}
# After a failed drain, tasks need the node as it is.
__maintenance_was_drained: "{{ not maintenance_undrained | default('') }}"
__maintenance_missing: "{{ maintenance_running.problems + maintenance_back.results | map(attribute='problems') | flatten }}"
