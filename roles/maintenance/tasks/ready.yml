# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Unlock the manager
  meshwork.swarm.membership:
    role: manager
    unlock_key: "{{ __maintenance_key }}"
    wait_timeout: "{{ maintenance_wait_timeout }}"
  run_once: true
  delegate_to: "{{ maintenance_host }}"
  when: __maintenance_key | length > 0

- name: Wait until the node is ready, and reachable if it is a manager
  meshwork.swarm.cluster_info:
    gather: [nodes]
  register: maintenance_info
  until: __maintenance_node.back
  retries: "{{ (__maintenance_wait | int / 3) | round(0, 'ceil') | int }}"
  delay: 3
  run_once: true
  delegate_to: "{{ maintenance_manager }}"
