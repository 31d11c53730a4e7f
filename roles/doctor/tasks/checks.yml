# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

---
- name: Look for checks of the applications
  meshwork.swarm._diagnosis:
    _plan_checks: true
  register: __doctor_checks
  run_once: true

- name: Send the checks of the applications
  ansible.builtin.include_role:
    name: meshwork.swarm.checks
    tasks_from: read
  vars:
    live_manager_host: "{{ __doctor_checks.manager }}"
  when: __doctor_checks.send

- name: Ask the routes of the edge
  ansible.builtin.include_role:
    name: meshwork.swarm.edge
    tasks_from: ask
    apply:
      tags: [always]
  vars:
    live_manager_host: "{{ __doctor_checks.manager | default('') }}"
  run_once: true
  when: groups.edge | default([]) | length > 0
