# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Read the swarm membership of all hosts
  ansible.builtin.include_role:
    name: meshwork.swarm.live_manager
    tasks_from: "{{ 'once' if live_manager_view is defined else 'before_install' }}"

- name: Read each host, and test the ports between the hosts
  ansible.builtin.include_tasks:
    file: "{{ 'hosts' if ansible_forks >= ansible_play_hosts | length else 'background' }}.yml"

- name: Show the results of all checks
  meshwork.swarm._preflight:
    _phase: judge_preflight
  run_once: true
