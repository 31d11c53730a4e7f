# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Continue the replacement of a network
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/replace.yml"

- name: Remove local networks
  meshwork.swarm.networks:
    _phase: remove_unused_local_networks
