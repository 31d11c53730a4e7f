# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Apply the firewall rules
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/rules.yml"

- name: Do the work that the module has left
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/left.yml"
