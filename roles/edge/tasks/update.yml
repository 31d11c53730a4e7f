# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Update the backends
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/write.yml"

- name: Repeat the update after that of a parallel run
  ansible.builtin.include_tasks: write.yml
  when: __edge_written.results | map(attribute='is_overtaken', default=false) is any

- name: Report the routes that need the playbook edge
  meshwork.swarm._edge_routes:
    step: report
  register: __edge_report

# a handler would not run before the deploy fails
- name: Record that a failed deploy must update the backends again  # noqa: no-handler
  ansible.builtin.set_fact:
    __edge_has_changed: true
  when: __edge_written is changed
