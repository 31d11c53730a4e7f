# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# For roles that need each host of their play. main.yml can also continue without a lost one.
- name: Read the swarm membership of this host
  meshwork.swarm.cluster_info:
    _phase: read_membership
  register: live_manager_info

- name: Compare the hosts and choose a live manager
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/view.yml"
