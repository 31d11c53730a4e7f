# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The first tasks of other roles. They refuse `serial` and the strategy free where the role does not support them.
- name: Check the play and the variables
  meshwork.swarm._decide:
    what: compare_for_role
  register: __live_manager_hosts
  run_once: true

- name: Find a live manager
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/unread.yml"
