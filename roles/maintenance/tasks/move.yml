# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Start the tasks on other nodes, and drain the node
  meshwork.swarm.nodes:
    nodes: "{{ __maintenance_nodes | meshwork.swarm._node_entries('drain') }}"
    wait_timeout: "{{ maintenance_wait_timeout }}"
  run_once: true
  delegate_to: "{{ maintenance_manager }}"
