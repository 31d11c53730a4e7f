# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Record the baseline of the ports and checks
  ansible.builtin.include_role:
    name: meshwork.swarm.checks
    tasks_from: note

- name: Spread the tasks evenly
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/spread.yml"

- name: Compare the ports and checks
  ansible.builtin.include_role:
    name: meshwork.swarm.checks
    tasks_from: compare
