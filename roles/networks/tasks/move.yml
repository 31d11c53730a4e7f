# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Move standalone containers between a network and its parallel network
  meshwork.swarm.attachments:
    _phase: move_containers

- name: Continue on the manager
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/networks.yml"
