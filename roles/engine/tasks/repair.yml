# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Runs on every host of the play. `engine_repairs` has the hosts on which a restart of Docker is the repair, with the reason.
- name: Read the state of the Engine
  meshwork.swarm.daemon_config:
    swarm: "{{ engine_swarm }}"
  check_mode: true
  register: engine_config

- name: Restart the Engine of a host that is not in a swarm
  meshwork.swarm.daemon_config:
    restart: true
    swarm: "{{ engine_swarm }}"
    wait_timeout: "{{ engine_wait_timeout }}"
  when: not engine_config.member and inventory_hostname in engine_repairs and engine_restart != 'never'

- name: Report that Docker must restart
  meshwork.swarm._show:
    msg: >-
      {{ inventory_hostname }}: Docker must restart for {{ engine_repairs[inventory_hostname] }}, but engine_restart is never.
      Run again with engine_restart: drained.
  when: inventory_hostname in engine_repairs and engine_restart == 'never'

- name: Restart the nodes of the swarm
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/restart.yml"
