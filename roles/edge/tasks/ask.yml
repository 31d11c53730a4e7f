# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The roles verify and doctor include this file with run_once.
- name: Ask each route
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/read.yml"
  vars:
    __edge_step: ask

- name: Compare the routes with the services
  meshwork.swarm._edge_routes:
    step: judge
  register: __edge_answers
