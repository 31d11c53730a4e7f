# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Find a live manager
  ansible.builtin.import_role:
    name: meshwork.swarm.live_manager
    tasks_from: call

- name: Read who has created the services and networks
  meshwork.swarm.cluster_info:
    _phase: read_owners
  register: __prune_info
  run_once: true
  delegate_to: "{{ live_manager_host | default(inventory_hostname, true) }}"

- name: Compare them with the calls that have run
  meshwork.swarm._decide:
    what: choose_pruned
  register: __prune_entries
  run_once: true

- name: Remove the services without an entry
  ansible.builtin.include_role:
    name: meshwork.swarm.services
    rolespec_validate: false
    apply:
      tags: [always]
  vars:
    services_list: "{{ __prune_entries.services }}"
  when: __prune_entries.services | length > 0

- name: Disconnect containers from the networks without an entry
  ansible.builtin.include_role:
    name: meshwork.swarm.attachments
    rolespec_validate: false
    apply:
      tags: [always]
  vars:
    attachments_list: "{{ __prune_entries.attachments[inventory_hostname] | default([]) }}"
  when: __prune_entries.attachments.values() | flatten | length > 0

- name: Find the networks that containers keep without an entry
  meshwork.swarm.attachments:
    _phase: find_kept_attachments
  # it only plans, so its steps are no change
  check_mode: true
  changed_when: false
  when: __prune_entries.held[inventory_hostname] | default([]) | length > 0

- name: Remove the networks that are absent or have no entry
  ansible.builtin.include_role:
    name: meshwork.swarm.networks
    rolespec_validate: false
    apply:
      tags: [always]
  vars:
    networks_list: "{{ __prune_entries.networks }}"
    networks_local: "{{ __prune_entries.local[inventory_hostname] | default([]) }}"
  when: __prune_entries.networks | length > 0 or __prune_entries.local.values() | flatten | length > 0

- name: Judge the checks and backups that site has left to this role
  ansible.builtin.import_role:
    name: meshwork.swarm.checks
    tasks_from: at_end
    rolespec_validate: false
