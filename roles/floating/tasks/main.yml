# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Configure the floating addresses
  tags: [floating]
  block:
    - name: Check the play and the variables
      ansible.builtin.import_role:
        name: meshwork.swarm.live_manager
        tasks_from: once

    - name: Configure keepalived
      ansible.builtin.import_tasks: "{{ role_path }}/tasks/apply.yml"

    - name: Check the floating addresses
      ansible.builtin.import_tasks: "{{ role_path }}/tasks/check.yml"
