# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Find a live manager
  ansible.builtin.import_role:
    name: meshwork.swarm.live_manager
    tasks_from: call

- name: Test ESP before a network is encrypted
  ansible.builtin.include_role:
    name: meshwork.swarm.preflight
    tasks_from: encryption
    apply:
      tags: [always]
  when: __live_manager_hosts.hosts.newly_encrypted | default([]) | length > 0

- name: Configure the ingress network
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/ingress.yml"
