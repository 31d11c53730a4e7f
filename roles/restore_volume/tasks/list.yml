# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# a host that is down drops out here, and another one reads the repository
- name: Find the hosts that answer
  meshwork.swarm._data_node:
    step: snapshots

- name: Choose a host for each backup
  meshwork.swarm._decide:
    what: choose_snapshot_hosts
  register: restore_volume_listing
  run_once: true

- name: List the snapshots
  when: inventory_hostname in restore_volume_listing.backups
  block:
    - name: Read the repositories
      meshwork.swarm._data_node:
        step: snapshots
        backups: "{{ restore_volume_listing.backups[inventory_hostname] }}"
      register: restore_volume_listed

    - name: Show the snapshots
      meshwork.swarm._show:
        msg: "{{ restore_volume_listed.lines }}"

- name: Show the result
  meshwork.swarm._show:
    result: The snapshots are listed above. Nothing was changed.
    next: "To restore one: ansible-playbook meshwork.swarm.restore_volume -e restore_volume_backup=NAME -e restore_volume_snapshot=ID"
  run_once: true
