# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# For `tasks_from: services`: only the objects, without timers, limits and checks.
- name: Create or update secrets and configs
  ansible.builtin.import_tasks: contents.yml

- name: Change the services
  ansible.builtin.import_tasks: update.yml

- name: Remove old objects of secrets and configs
  ansible.builtin.import_tasks: old_contents.yml

- name: Remove secrets and configs
  ansible.builtin.import_tasks: absent_contents.yml
