# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Check whether a node of the swarm must restart
  meshwork.swarm._decide:
    what: engine_waiting
  register: engine_waiting
  run_once: true

- name: Restart the Engines of the swarm
  ansible.builtin.include_tasks: restart_nodes.yml
  when: engine_waiting.any
