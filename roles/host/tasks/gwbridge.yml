# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Best before a host joins a swarm. On a member, the role must drain the node first, one node at a time.
- name: Configure docker_gwbridge
  meshwork.swarm.gwbridge:
    _phase: configure_gwbridge
  register: host_gwbridge_result

- name: List the nodes on which docker_gwbridge must be recreated
  meshwork.swarm._decide:
    what: list_gwbridge_members
  register: host_differing
  run_once: true

- name: Find a live manager
  ansible.builtin.include_role:
    name: meshwork.swarm.live_manager
    apply:
      tags: [host]
  vars:
    # only a manager can drain a node and restore its availability
    live_manager_needs: [swarm, manager]
  when: host_differing.hosts | length > 0

- name: Recreate docker_gwbridge, one node at a time
  ansible.builtin.include_role:
    name: meshwork.swarm.maintenance
    tasks_from: operation
    apply:
      tags: [host]
  vars:
    __maintenance_operation: plan_gwbridge_replacements
    __maintenance_returns_after_failure: true
  when: host_differing.hosts | length > 0
