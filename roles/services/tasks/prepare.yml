# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Find a live manager
  ansible.builtin.import_role:
    name: meshwork.swarm.live_manager
    tasks_from: unread

- name: Install the timers of jobs
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/role_timers.yml"
  vars:
    __services_removed: []

- name: Limit the clients of new ports
  ansible.builtin.include_role:
    name: meshwork.swarm.firewall
    tasks_from: limits
    apply:
      tags: [always]
  when: __live_manager_hosts.hosts.limits | default([]) | length > 0
