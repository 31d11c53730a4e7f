# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Choose an Engine that works with the swarm
  ansible.builtin.include_tasks: follow.yml
  when: engine_config._ask | default([]) | length > 0

- name: Install Docker and the Python libraries
  ansible.builtin.include_tasks: install.yml
  when: __engine_install | length > 0 and not ansible_check_mode

- name: Add users to the group docker
  ansible.builtin.include_tasks: users.yml
  when: engine_config._users is defined and not ansible_check_mode

- name: Restart the nodes of the swarm
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/restart.yml"

- name: Hold or release the packages of Docker
  ansible.builtin.include_tasks: holds.yml
  when: (engine_config._holds is defined or __engine_install.replace | default(false) and engine_hold is defined) and not ansible_check_mode
