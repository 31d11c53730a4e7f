# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Read the hosts, unless an earlier role has
  ansible.builtin.include_tasks:
    file: "{{ 'skipped' if __live_manager_first_host_skips else 'read' }}.yml"
  when: __live_manager_first_host_skips or __live_manager_hosts.read
