# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Release the packages that the role is about to change
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/set_holds.yml"
  vars:
    __engine_holds: {manager: "{{ engine_config._install.manager }}", packages: "{{ engine_config._install.held }}", hold: false}
