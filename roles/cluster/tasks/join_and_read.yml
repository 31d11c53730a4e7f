# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# In site, a worker returns its report with its join.
- name: Join workers
  meshwork.swarm._batch:
    what: join

- name: Read the new nodes
  meshwork.swarm._batch:
    what: nodes

- name: Compare the hosts and choose a live manager
  ansible.builtin.import_role:
    name: meshwork.swarm.live_manager
    tasks_from: view
    rolespec_validate: false

- name: Check all nodes
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/repair.yml"
