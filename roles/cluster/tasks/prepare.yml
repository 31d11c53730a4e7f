# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Find a live manager
  ansible.builtin.import_role:
    name: meshwork.swarm.live_manager
    tasks_from: unread

- name: Test the ports that a join needs
  ansible.builtin.include_tasks:
    file: paths.yml
    apply:
      tags: [always]
  vars:
    __cluster_paths_of: [join]
  # a host that is not active can need a join, or a restart after a promotion
  when: ansible_play_batch | map('extract', hostvars, ['live_manager_info', 'membership', 'state']) | reject('eq', 'active') | length > 0

- name: Limit the clients on new nodes
  ansible.builtin.include_role:
    name: meshwork.swarm.firewall
    tasks_from: limits
    apply:
      tags: [always]
  when: __live_manager_hosts.hosts.limits | default([]) | length > 0
