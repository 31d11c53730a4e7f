# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Find a live manager
  ansible.builtin.import_role:
    name: meshwork.swarm.live_manager
    tasks_from: call

- name: Send the checks
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/read.yml"

- name: Report that there is no check
  meshwork.swarm._show:
    msg: No check was sent. Define checks in swarm_checks, or in the label meshwork.swarm.check of a service.
  run_once: true
  when: __checks_notes.found | length == 0 and __checks_notes.failing | length == 0

- name: Fail if a check fails
  meshwork.swarm._show:
    error: "{{ __checks_notes.failing | join('; ') }}. Run the playbook doctor to find the cause."
  run_once: true
  when: __checks_notes.failing | length > 0
