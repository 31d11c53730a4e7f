# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Check the play and the variables
  ansible.builtin.import_role:
    name: meshwork.swarm.live_manager
    tasks_from: once

- name: Use the system's Python until the virtual environment exists
  ansible.builtin.set_fact:
    ansible_python_interpreter: "{{ engine_system_python }}"
  when: engine_python == 'venv'

# If nothing is missing, this is the only module that runs. It needs neither facts nor the package manager.
- name: Configure the Engine, or find out what is missing
  meshwork.swarm.daemon_config:
    _phase: engine
    wait_timeout: "{{ engine_wait_timeout }}"
  register: engine_config

- name: Choose an Engine that works with the swarm
  ansible.builtin.include_tasks: follow.yml
  when: engine_config._ask | default([]) | length > 0

- name: Install Docker and the Python libraries
  ansible.builtin.include_tasks: install.yml
  when: __engine_install | length > 0 and not ansible_check_mode

- name: Restart the nodes of the swarm
  ansible.builtin.import_tasks: restart.yml
