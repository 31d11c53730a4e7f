# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Read the join tokens
  meshwork.swarm.cluster_info:
    gather: [join_tokens]
  register: cluster_tokens
  run_once: true
  delegate_to: "{{ __live_manager_hosts.hosts.manager }}"
  no_log: true

- name: Join managers, one at a time
  meshwork.swarm.membership:
    _phase: join_managers
  throttle: 1

- name: Join workers
  meshwork.swarm.membership:
    _phase: join_workers

- name: Delete the join tokens from the facts
  ansible.builtin.set_fact:
    cluster_tokens: {}
  no_log: true
  run_once: true
