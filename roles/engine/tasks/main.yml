# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Check that the play runs on all its hosts at once
  ansible.builtin.assert:
    that: ansible_play_batch | length == ansible_play_hosts | length
    fail_msg: >-
      The play uses `serial`, but this role must know all hosts, so that it can restart Docker on one after the other. Remove `serial`. Nothing was changed.
    quiet: true
  run_once: true

- name: Use the system's Python until the virtual environment exists
  ansible.builtin.set_fact:
    ansible_python_interpreter: "{{ engine_system_python }}"
  when: engine_python == 'venv'

# If nothing is missing, this is the only module that runs. It needs neither facts nor the package manager.
- name: Configure the Engine, or find out what is missing
  ansible.builtin.import_tasks: settings.yml

- name: Install Docker and the Python libraries
  ansible.builtin.include_tasks: install.yml
  when: __engine_install | length > 0 and not ansible_check_mode

# once for all hosts: with 200 of them, each would compare 200
- name: Check whether a node of the swarm must restart
  ansible.builtin.set_fact:
    engine_needs_restart: "{{ __engine_hosts | selectattr('_restart_reason') is any or __engine_hosts | selectattr('saved_availability') is any }}"
  vars:
    __engine_hosts: "{{ ansible_play_hosts | map('extract', hostvars, 'engine_config') }}"
  run_once: true

- name: Restart the Engines of the swarm
  ansible.builtin.include_tasks: restart_nodes.yml
  vars:
    __engine_reason: "{{ engine_config['_restart_reason'] }}"
  when: engine_needs_restart
