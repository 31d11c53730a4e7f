# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Check the host and the archive
  ansible.builtin.assert:
    that:
      - restore_node in ansible_play_hosts or (ansible_check_mode and restore_node | length == 0)
      - restore_archive | length > 0 and restore_replace in ['', restore_node]
    fail_msg: >-
      Set a host that answers and an archive, for example -e restore_node=manager1 -e restore_archive=swarm-backups/ID-TIME.tar.gz.
      To replace the state that this host has, add -e restore_replace=manager1. Nothing was changed.
    quiet: true
  run_once: true

# before any advice to remove a swarm
- name: Open the archive
  meshwork.swarm._decide:
    what: open_archive
  register: __restore_opened
  run_once: true

- name: Show what the archive has
  meshwork.swarm._show:
    msg: "{{ __restore_opened.lines }}"
  run_once: true

- name: Restore the archive on its host
  ansible.builtin.include_tasks: hosts.yml
  when: restore_node | length > 0
