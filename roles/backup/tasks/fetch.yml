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

- name: Create the directory for archives
  ansible.builtin.file:
    path: "{{ backup_file | dirname }}"
    state: directory
    # an existing directory can be for other users, too
    mode: "{{ omit if backup_file | dirname is directory else '0700' }}"
  delegate_to: localhost
  become: false

- name: Create a file that only its owner can read
  ansible.builtin.copy:
    content: ""
    dest: "{{ backup_file }}"
    mode: "0600"
  delegate_to: localhost
  become: false

- name: Calculate the checksum on the host
  ansible.builtin.stat:
    path: "{{ backup_host_path }}"
    checksum_algorithm: sha256
  register: backup_source

# With become, fetch reads the file with the module slurp. Ansible prints the output of slurp at -vvv: the whole archive.
- name: Fetch the archive
  ansible.builtin.fetch:
    src: "{{ backup_host_path }}"
    dest: "{{ backup_file }}"
    flat: true
  register: backup_fetched
  no_log: true
  # if this fails, the comparison below reports the reason
  failed_when: false

- name: Write the checksum to a file
  ansible.builtin.copy:
    content: "{{ backup_source.stat.checksum }}  {{ backup_file | basename }}\n"
    dest: "{{ backup_file }}.sha256"
    mode: "0600"
  delegate_to: localhost
  become: false

- name: Calculate the checksum on the controller
  ansible.builtin.stat:
    path: "{{ backup_file }}"
    checksum_algorithm: sha256
  delegate_to: localhost
  become: false
  register: backup_copy

- name: Compare the checksums
  ansible.builtin.assert:
    that:
      - backup_copy.stat.checksum == backup_source.stat.checksum
      - backup_copy.stat.mode == '0600'
    fail_msg: >-
      {{ backup_file }}: this file differs from the archive on
      {{ inventory_hostname }}{{ ' (' ~ backup_fetched.msg ~ ')' if backup_fetched.msg | default('') else '' }}. Delete it, and run the backup again.
    success_msg: >-
      {{ backup_file }} contains the state of swarm {{ backup_result.manifest.cluster_id }} at {{ backup_result.manifest.created }}, from
      {{ backup_result.manifest.hostname }}.{{ ' To restore it, you need the unlock key.' if backup_result.manifest.autolock else '' }}
