# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# For `tasks_from: services`: only the objects, without timers, limits and checks.
- name: Create or update secrets and configs
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/contents.yml"

- name: Change the services
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/update.yml"

- name: Remove old objects of secrets and configs
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/old_contents.yml"

- name: Remove secrets and configs
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/absent_contents.yml"
