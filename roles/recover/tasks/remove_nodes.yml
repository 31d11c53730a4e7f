# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Find the lost nodes
  meshwork.swarm.cluster_info:
    gather: [nodes]
  register: recover_listed
  # the new leader needs some seconds to find out which nodes are up
  until: recover_listed.nodes | selectattr('state', 'equalto', 'unknown') | length == 0
  retries: "{{ recover_waits.retries }}"
  delay: 5

- name: Check that the swarm has these nodes, and that they are down
  meshwork.swarm._decide:
    what: list_lost_nodes
  register: recover_lost

- name: Remove the lost nodes from the swarm
  meshwork.swarm.nodes:
    nodes: "{{ recover_lost.nodes }}"
    wait_timeout: "{{ recover_wait_timeout }}"
