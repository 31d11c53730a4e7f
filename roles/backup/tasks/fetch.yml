# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Name the archive after the swarm and the time
  meshwork.swarm._decide:
    what: name_archive
  register: __backup_archive

- name: Record the path of the archive
  ansible.builtin.set_fact:
    backup_file: "{{ __backup_archive.path }}"

# at -vvv, Ansible would print the whole archive
- name: Fetch and encrypt the archive
  meshwork.swarm._archive:
    step: fetch
    src: "{{ backup_host_path }}"
    dest: "{{ backup_file }}"
    encrypt: "{{ __backup_archive.encrypt }}"
  register: __backup_fetched
  no_log: true
  # no_log hides the reason, so the next task reports it
  failed_when: false

- name: Stop if the controller does not have the archive
  meshwork.swarm._show:
    error: "{{ inventory_hostname }}: the backup has failed: {{ __backup_fetched.msg | default('no result') }}. Correct this, and run again."
  when: __backup_fetched is not changed
