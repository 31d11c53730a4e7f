# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Look up the packages of the Engine
  ansible.builtin.package:
    use: "{{ __engine_install.manager }}"
    name: "{{ __engine_install.upgrade }}"
    state: present
    allow_downgrade: true
    allow_change_held_packages: "{{ true if __engine_install.held else omit }}"
    install_recommends: "{{ false if __engine_install.manager == 'apt' else omit }}"
    allowerasing: "{{ omit if __engine_install.manager == 'apt' else __engine_install.replace }}"
  check_mode: true
  register: engine_upgrade_check
  # the next task reports the reason: Ansible would show the condition instead
  failed_when: false

- name: Report why the Engine cannot be upgraded
  meshwork.swarm._show:
    error: >-
      {{ __engine_install.upgrade | join(' ') }}: this host cannot install these packages ({{ engine_upgrade_check.msg }}).
      Correct engine_version or engine_packages, or add a repository. The Engine was not changed.
  # dnf also has a message if it succeeds
  when: engine_upgrade_check.msg is defined and engine_upgrade_check.rc | default(1) != 0
