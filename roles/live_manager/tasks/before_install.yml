# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# For playbooks that install Docker and its Python SDK. On a host without them, the module reads the swarm from files.
- name: Read the swarm membership of this host
  meshwork.swarm.cluster_info:
    _phase: read_membership
    offline: true
  register: live_manager_info

- name: Compare the hosts and choose a live manager
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/view.yml"
