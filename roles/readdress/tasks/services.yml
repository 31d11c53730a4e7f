# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Wait until the services and containers run again
  ansible.builtin.include_role:
    name: meshwork.swarm.maintenance
    tasks_from: compare
  vars:
    __maintenance_compared: "{{ readdress_plan._compared }}"
    # finish.yml tests them
    __maintenance_tests_overlays: false
    maintenance_wait_timeout: "{{ readdress_wait_timeout }}"
  # a manager that was locked could not record it
  when: maintenance_before.services is defined

# they can have waited for a node that is back, or have a problem of their own
- name: Wait for the other services
  meshwork.swarm.services:
    services: "{{ readdress_plan.other_services }}"
    wait_timeout: "{{ [readdress_wait_timeout | int, 60] | min }}"
  register: readdress_others
  failed_when: false
  run_once: true
  delegate_to: "{{ live_manager_host }}"
  when: readdress_plan.other_services | length > 0

- name: Show the services that still do not run
  meshwork.swarm._show:
    msg: "{{ readdress_others.msg }}"
  run_once: true
  when: readdress_others.msg is defined
