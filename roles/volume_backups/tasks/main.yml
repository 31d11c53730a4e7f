# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Plan the backups
  meshwork.swarm._volume_backups:
    _phase: install_backup_timers
  check_mode: true
  diff: false
  # this only plans: the later tasks report the changes
  changed_when: false
  register: volume_backups_plan

- name: Install restic
  ansible.builtin.include_role:
    name: meshwork.swarm.maintenance
    tasks_from: packages
  vars:
    maintenance_packages: [restic]
  when: not ansible_check_mode and 'install' in volume_backups_plan.steps | default([]) | map(attribute='action')

# two hosts that create a repository at the same time damage it
- name: Create or update the backups
  meshwork.swarm._volume_backups:
    _phase: install_backup_timers
  throttle: 1
  when: volume_backups_plan.steps | default([]) | length > 0

- name: Fail for the faults that the role cannot mend
  meshwork.swarm._show:
    faults: true
  any_errors_fatal: true
  when: __has_faults is defined
