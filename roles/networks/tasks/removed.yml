# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# For playbooks that run the role services after this one, with networks_services_follow.
- name: Remove the networks of the swarm
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/absent.yml"

- name: Remove the networks of the hosts
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/absent_local.yml"
