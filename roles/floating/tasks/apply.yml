# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# A new host that started first would take an address, because its holder does not send VRRP to it yet.
- name: Write the configuration of the floating addresses
  meshwork.swarm._floating:
    _phase: configure_floating_addresses
    start: false
  register: floating_result

- name: Install keepalived
  ansible.builtin.include_role:
    name: meshwork.swarm.maintenance
    tasks_from: packages
    apply:
      tags: [always]
  vars:
    maintenance_packages: "{{ floating_result.missing_packages }}"
  when: floating_result.missing_packages | default([]) | length > 0 and not ansible_check_mode

- name: Start keepalived, one host at a time
  meshwork.swarm._floating:
    _phase: configure_floating_addresses
  throttle: 1
