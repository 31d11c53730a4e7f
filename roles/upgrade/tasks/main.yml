# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Upgrade the hosts in turn
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/hosts.yml"
  vars:
    __upgrade_plan: plan_upgrade
    __upgrade_work:
      scope: "{{ upgrade_scope }}"
      reboot: "{{ upgrade_reboot_policy }}"
      package_timeout: "{{ upgrade_package_timeout }}"
      boot_timeout: "{{ upgrade_boot_timeout }}"
