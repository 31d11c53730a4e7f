# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The URL of a check can lead through the edge.
- name: Update the edge
  ansible.builtin.include_role:
    name: meshwork.swarm.edge
    tasks_from: follow
    apply:
      tags: [always]
  when: groups.edge | default([]) | length > 0 and site_phase is not defined

- name: Wait until the ports and checks answer as before
  meshwork.swarm._answers:
    step: compare
    scope: "{{ __checks_scope | default('run') }}"
    removes_nodes: "{{ __checks_removes_nodes | default(false) }}"
  register: __checks_compared
  run_once: true
  delegate_to: "{{ __checks_manager | default(live_manager_host) | default(inventory_hostname, true) }}"

- name: Send checks from other nodes
  ansible.builtin.include_tasks: remote.yml
  vars:
    __checks_step: compare
    __checks_errands: "{{ __checks_compared.errands }}"
  when: __checks_compared.errands | length > 0
