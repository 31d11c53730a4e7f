# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Select the hosts for this role
  meshwork.swarm._decide:
    what: skipping_hosts
  register: __live_manager_call  # noqa: var-naming[no-role-prefix]
  run_once: true

- name: Check the play and the variables
  meshwork.swarm._decide:
    what: role
  register: __live_manager_hosts  # noqa: var-naming[no-role-prefix]
  run_once: true

- name: Test encryption, and create local networks
  ansible.builtin.include_tasks: prepare.yml
  when: __live_manager_hosts is skipped or __live_manager_hosts.prepares

- name: Create or update the networks of the swarm
  ansible.builtin.import_tasks: swarm.yml

- name: Move containers to replaced networks, and remove local networks
  ansible.builtin.include_tasks: finish.yml
  when: networks_result._move is defined or networks_result._test is defined or networks_local_use.used | default(false)
