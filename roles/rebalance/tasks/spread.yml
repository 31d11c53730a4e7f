# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Move tasks to the nodes that have too few
  meshwork.swarm._rebalance:
    require_healthcheck: "{{ rebalance_require_healthcheck }}"
    storage: "{{ maintenance_mounts.storage | default({}) }}"
    wait_timeout: "{{ rebalance_wait_timeout }}"
    _phase: registry_logins
  register: rebalance_result
  run_once: true
  delegate_to: "{{ live_manager_host }}"

- name: Show the moves
  meshwork.swarm._show:
    msg: "{{ rebalance_result.summary }}"
  run_once: true
