# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Find a live manager
  ansible.builtin.include_role:
    name: meshwork.swarm.live_manager
  vars:
    live_manager_gather: [nodes]
    live_manager_needs: [swarm, manager]

- name: Check the variables
  meshwork.swarm._decide:
    what: restore_volume
  register: restore_volume_request
  run_once: true

- name: Restore the data
  ansible.builtin.import_tasks: restore.yml
  run_once: true
