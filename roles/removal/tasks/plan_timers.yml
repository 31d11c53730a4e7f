# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Shows the backups and the timers of jobs that the hosts in __removal_hosts lose. The role reset uses it, too.
# find warns about a missing folder
- name: Look for the folder with the settings
  ansible.builtin.stat:
    path: /etc/meshwork-swarm
  register: __removal_folder
  when: inventory_hostname in __removal_hosts

- name: Find the settings of backups and jobs
  ansible.builtin.find:
    paths: /etc/meshwork-swarm
    patterns: "*.json"
    recurse: true
    depth: 2
  register: __removal_settings
  when: __removal_folder.stat.exists | default(false)

- name: List the backups and jobs
  meshwork.swarm._decide:
    what: list_timers_to_remove
  register: __removal_timers
  run_once: true

- name: Show the backups and jobs that the hosts lose
  meshwork.swarm._show:
    msg: "{{ __removal_timers.summary }}"
  run_once: true
  when: __removal_timers.summary | length > 0
