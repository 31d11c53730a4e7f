# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Delete the saved availability
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/maintenance.yml"
  vars:
    __drain_tasks: forget
