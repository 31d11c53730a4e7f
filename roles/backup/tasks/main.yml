# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Check that the archive outlasts this run
  meshwork.swarm._decide:
    what: check_backup_folder
  vars:
    __backup_job: "{{ awx_job_id | default(tower_job_id) | default('') }}"
    __backup_job_folder: "{{ lookup('ansible.builtin.env', 'AWX_PRIVATE_DATA_DIR') }}"
    # ansible-runner sets this in the containers that it starts, and later removes
    __backup_in_container: "{{ lookup('ansible.builtin.env', 'LAUNCHED_BY_RUNNER') }}"
  run_once: true

- name: Find a live manager
  ansible.builtin.include_role:
    name: meshwork.swarm.live_manager
  vars:
    live_manager_gather: [swarm, nodes]
    live_manager_needs: [swarm, manager]

- name: Find the nodes that have the data of services
  meshwork.swarm._maintenance_swarm:
    step: note
  register: backup_swarm
  run_once: true
  delegate_to: "{{ live_manager_host }}"

- name: Choose the manager for the backup
  meshwork.swarm._decide:
    what: choose_backup_manager
  register: backup_choice
  run_once: true

- name: Record the manager for the backup
  ansible.builtin.set_fact:
    backup_host: "{{ backup_choice.host }}"
  run_once: true

- name: Check that this manager is in the run
  meshwork.swarm._show:
    error: >-
      {{ backup_host }}: this manager is not in the run, so the role cannot back up its state. Add it to --limit, or set backup_node to a manager of
      this run. Nothing was changed.
  run_once: true
  when: backup_host not in ansible_play_hosts

- name: Read the unlock key
  meshwork.swarm.cluster_info:
    gather: [unlock_key]
  register: __backup_key
  run_once: true
  delegate_to: "{{ live_manager_host }}"
  no_log: true
  when: hostvars[live_manager_host].live_manager_info.swarm.autolock_managers | default(false)

- name: Check the password and the unlock key of the archive
  block:
    - name: Check that the archive will be encrypted, and that its owner can open it
      meshwork.swarm._decide:
        what: check_backup_encryption
      run_once: true
  always:
    - name: Delete the unlock key from the facts
      ansible.builtin.set_fact:
        __backup_key: {}
      no_log: true

# before the drain: the module refuses a backup that costs the majority
- name: Check that Docker can stop on the manager
  meshwork.swarm.backup:
    path: "{{ backup_host_path }}"
    allow_interruption: "{{ backup_allow_interruption }}"
  check_mode: true
  register: backup_result
  changed_when: ansible_check_mode
  any_errors_fatal: true
  when: inventory_hostname == backup_host

- name: Back up the swarm state on a drained manager
  ansible.builtin.include_role:
    name: meshwork.swarm.maintenance
    tasks_from: operation
  vars:
    __maintenance_operation: plan_backup_restart
    __maintenance_returns_after_failure: true
