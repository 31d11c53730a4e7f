# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Check the state of all hosts
  meshwork.swarm._decide:
    what: prepare_cluster
  register: cluster_states
  run_once: true

- name: Unlock managers, or read joining hosts again
  ansible.builtin.include_tasks: "{{ cluster_tasks }}"
  loop: "{{ cluster_states.tasks }}"
  loop_control:
    loop_var: cluster_tasks

# With run_once, a failure ends the play: no host joins a swarm with wrong settings.
- name: Create the swarm, or update its settings
  meshwork.swarm._phases:
    phases: [cluster, first_ingress, join_tokens]
  register: cluster_result
  run_once: true
  delegate_to: "{{ __live_manager_hosts.hosts.manager | default(inventory_hostname) }}"

- name: Join new hosts, and repair nodes
  ansible.builtin.include_tasks: "{{ cluster_next }}"
  loop: "{{ cluster_result.tasks }}"
  loop_control:
    loop_var: cluster_next
