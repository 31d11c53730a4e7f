# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# No task may have run_once: it would end the play if an edge host is unreachable.
# The routes come before the swarm. So a run that has an older state of the swarm cannot overwrite the backends of a parallel one.
- name: Read the routes of the edge hosts
  meshwork.swarm._edge_host:
    step: "{{ __edge_step | default('routes') }}"
    keep_error: true
  # the routes can have a domain from the vault
  no_log: "{{ ansible_verbosity > 0 }}"
  loop: "{{ groups.edge }}"
  loop_control:
    loop_var: __edge_host
  delegate_to: "{{ __edge_host }}"
  register: __edge_read
  ignore_unreachable: true
  any_errors_fatal: false

- name: Read the nodes, services and tasks for the routes
  meshwork.swarm.cluster_info:
    gather: [nodes, services, tasks]
  register: __edge_swarm
  delegate_to: "{{ __checks_manager | default(live_manager_host) | default(inventory_hostname, true) }}"
  ignore_unreachable: true
  any_errors_fatal: false
  # without the services, no backend changes
  failed_when: false

- name: List the ports on nodes without a task
  meshwork.swarm._edge_routes:
    step: idle
  register: __edge_idle

- name: Look for other programs on these ports
  meshwork.swarm._edge_host:
    step: routes
    endpoints: "{{ __edge_idle.hosts[__edge_host] }}"
    keep_error: true
  # the routes can have a domain from the vault
  no_log: "{{ ansible_verbosity > 0 }}"
  loop: "{{ __edge_idle.hosts | list }}"
  loop_control:
    loop_var: __edge_host
  delegate_to: "{{ __edge_host }}"
  register: __edge_probed
  ignore_unreachable: true
  any_errors_fatal: false
