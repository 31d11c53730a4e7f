# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Clear stale conntrack entries for new UDP ports
  ansible.builtin.include_role:
    name: meshwork.swarm.ingress
    tasks_from: udp
    apply:
      tags: [always]
  when: __live_manager_hosts.hosts.new_udp_ports | default([]) | length > 0

- name: Remove the timers of removed jobs
  ansible.builtin.include_tasks: role_timers.yml
  vars:
    __services_removed: "{{ __services_result._release.removed | default([]) }}"
  when: __services_removed | length > 0

- name: Check that the updated services answer as before
  ansible.builtin.include_role:
    name: meshwork.swarm.checks
    tasks_from: compare
    apply:
      tags: [always]
  when: __services_result._release is defined
