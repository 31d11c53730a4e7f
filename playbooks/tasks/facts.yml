# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The first task of each playbook that uses its variables before it reads the hosts.
- name: Gather facts if a variable uses them
  ansible.builtin.include_role:
    name: meshwork.swarm.live_manager
    tasks_from: facts
    rolespec_validate: false
  run_once: true
  when: __live_manager_without_facts | length > 0
  vars:
    __live_manager_without_facts: "{{ query('meshwork.swarm._hosts', 'without_facts', 'unread') }}"
