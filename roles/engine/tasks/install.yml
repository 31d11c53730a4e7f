# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Add Docker's repository
  ansible.builtin.include_tasks: repository.yml
  when: __engine_install.repository | length > 0

- name: Release the held packages of a host that is in no swarm
  ansible.builtin.include_tasks: release.yml
  when: __engine_install.held | default([]) | length > 0 and __engine_install.upgrade | length == 0

- name: Install the missing packages
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/packages.yml"
  vars:
    __engine_list: packages
  # before an upgrade, apt needs current lists
  when: __engine_install.packages | length > 0 or __engine_install.upgrade | length > 0

- name: Check the upgrade of the Engine before a node is drained
  ansible.builtin.include_tasks: check_upgrade.yml
  when: __engine_checks_upgrade

- name: Create or update the virtual environment
  ansible.builtin.include_tasks: venv.yml
  when: __engine_install.venv

- name: Configure the Engine after the installation
  meshwork.swarm.daemon_config:
    _phase: configure_engine
    _installed: "{{ 'up_to_date' if __engine_checks_upgrade and engine_upgrade_check is not changed else 'done' }}"
  register: engine_config
