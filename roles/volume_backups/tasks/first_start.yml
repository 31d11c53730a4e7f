# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The option restore_on_create. The playbook site includes this before it creates the services.
- name: Install the backups
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/main.yml"

- name: Find the snapshots of new services
  run_once: true
  delegate_to: "{{ live_manager_host }}"
  block:
    - name: Find the backups of new services
      meshwork.swarm._data_manager:
        step: first_start
        _phase: find_first_starts
      check_mode: true
      changed_when: false
      register: volume_backups_new

    - name: Look for their snapshots
      meshwork.swarm._data_node:
        step: snapshots
        backups: "{{ volume_backups_new.due | default([]) }}"
      register: volume_backups_snapshots

- name: Look for snapshots on the own disk of each host
  meshwork.swarm._data_node:
    step: snapshots
    _phase: find_local_snapshots
  register: __volume_backups_local

- name: Create the services that have a snapshot, without replicas
  run_once: true
  delegate_to: "{{ live_manager_host }}"
  block:
    - name: Create the networks of their stacks
      meshwork.swarm.networks:
        _phase: create_awaiting_networks

    - name: Create the secrets of their stacks
      meshwork.swarm.secrets:
        _phase: create_awaiting_secrets

    - name: Create the configs of their stacks
      meshwork.swarm.configs:
        _phase: create_awaiting_configs

    - name: Create the services without replicas
      meshwork.swarm.services:
        _phase: create_awaiting_services

- name: Restore the backups
  ansible.builtin.include_role:
    name: meshwork.swarm.restore_volume
    tasks_from: first_start
  loop: "{{ volume_backups_snapshots.saved }}"
  loop_control:
    loop_var: volume_backups_restored

- name: Start the restored services
  meshwork.swarm._data_manager:
    step: first_start
    _phase: start_restored_services
  run_once: true
  delegate_to: "{{ live_manager_host }}"
