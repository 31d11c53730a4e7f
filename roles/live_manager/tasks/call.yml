# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The first tasks of the roles that support `when`. They treat the hosts that skip them like those outside of the play.
- name: Select the hosts for this role
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/enter.yml"

- name: Find a live manager
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/once.yml"
