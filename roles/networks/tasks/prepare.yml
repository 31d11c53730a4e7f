# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Find a live manager
  ansible.builtin.import_role:
    name: meshwork.swarm.live_manager
    tasks_from: unread

- name: Test ESP before a network is encrypted
  ansible.builtin.include_role:
    name: meshwork.swarm.preflight
    tasks_from: encryption
    apply:
      tags: [always]
  when: __live_manager_hosts.hosts.newly_encrypted | default([]) | length > 0

- name: Check if any host has local networks
  meshwork.swarm._decide:
    what: find_local_networks
  register: networks_local_use
  run_once: true

- name: Compare the local networks of all hosts
  ansible.builtin.include_tasks: compare.yml
  when: networks_local_use.used

- name: Create local networks
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/local.yml"
