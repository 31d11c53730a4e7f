# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Unlock the manager
  meshwork.swarm.membership:
    role: manager
    unlock_key: "{{ __maintenance_key }}"
    _restarted: true
    wait_timeout: "{{ maintenance_wait_timeout }}"
  run_once: true
  delegate_to: "{{ __maintenance_nodes[0].host }}"
  when: __maintenance_key | length > 0

- name: Wait until the managers report the node as ready
  meshwork.swarm._maintenance_swarm:
    step: ready
    nodes: "{{ __maintenance_ids }}"
    seconds: "{{ [maintenance_wait_timeout | int, 60] | min }}"
  register: maintenance_info
  run_once: true
  delegate_to: "{{ maintenance_manager }}"
