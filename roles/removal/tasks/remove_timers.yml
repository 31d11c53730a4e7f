# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The settings have passwords and keys, and no later run reaches a host that has left the inventory.
- name: Remove the backups with their credentials
  meshwork.swarm._volume_backups:
    backups: "{{ __removal_timers.backups[inventory_hostname] }}"
  when: inventory_hostname in __removal_timers.backups

- name: Remove the timers of jobs with their URLs
  meshwork.swarm._job_timers:
    is_manager: false
  when: inventory_hostname in __removal_timers.jobs
