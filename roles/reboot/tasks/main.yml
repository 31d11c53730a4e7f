# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Reboot the hosts in turn
  ansible.builtin.import_role:
    name: meshwork.swarm.upgrade
    tasks_from: hosts
  vars:
    __upgrade_plan: plan_reboot
    __upgrade_work:
      scope: none
      reboot: always
      boot_timeout: "{{ reboot_boot_timeout }}"
