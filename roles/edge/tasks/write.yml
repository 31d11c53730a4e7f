# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Read the routes and the swarm
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/read.yml"

- name: Plan the backends of HAProxy
  meshwork.swarm._edge_routes:
    step: plan
  register: __edge_updates
  any_errors_fatal: true

- name: Update the backends of HAProxy
  meshwork.swarm._edge_reload:
    update: "{{ __edge_updates.hosts[__edge_host] }}"
    keep_error: true
  # the routes can have a domain from the vault
  no_log: "{{ ansible_verbosity > 0 }}"
  loop: "{{ __edge_updates.hosts | list }}"
  loop_control:
    loop_var: __edge_host
  delegate_to: "{{ __edge_host }}"
  register: __edge_written
  ignore_unreachable: true
  any_errors_fatal: false
