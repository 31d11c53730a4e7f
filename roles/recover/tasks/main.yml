# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Check the confirmation and the remaining manager
  meshwork.swarm._decide:
    what: confirm_recovery
  register: recover_waits
  run_once: true

- name: Wait for a leader
  meshwork.swarm.cluster_info:
  register: recover_info
  until: >-
    recover_info is failed or recover_info.membership.live_manager or recover_info.membership.role != 'manager'
    or recover_info.attempts >= recover_waits.attempts
  retries: "{{ recover_waits.attempts }}"
  delay: 5
  any_errors_fatal: true
  when: inventory_hostname == recover_waits.node

# also those outside of --limit: they can still have the majority
- name: Read all managers
  ansible.builtin.include_role:
    name: meshwork.swarm.live_manager
  vars:
    __live_manager_may_be_lost: "{{ inventory_hostname != recover_waits.node }}"

- name: Check that no other managers can continue
  meshwork.swarm._decide:
    what: plan_recovery
  register: recover_plan
  run_once: true

- name: Install the libraries that decrypt the state
  ansible.builtin.include_role:
    name: meshwork.swarm.maintenance
    tasks_from: packages
  vars:
    maintenance_packages: "{{ recover_packages }}"
  when:
    - inventory_hostname == recover_waits.node
    - recover_install | bool
    - recover_unlock_key | length > 0

- name: Force a new cluster
  meshwork.swarm.cluster:
    force_new_cluster: true
    advertise_addr: "{{ recover_plan.addresses.advertise_addr | default(omit) }}"
    listen_addr: "{{ recover_plan.addresses.listen_addr | default(omit) }}"
    data_path_addr: "{{ recover_plan.addresses.data_path_addr | default(omit) }}"
    unlock_key: "{{ recover_unlock_key | default(omit, true) }}"
    wait_timeout: "{{ recover_wait_timeout }}"
  register: __recover_forced
  # the next task shows only the message, which the whole result would hide
  failed_when: false
  when: inventory_hostname == recover_waits.node

- name: Stop if there is no new cluster
  ansible.builtin.fail:
    msg: "{{ __recover_forced.msg }}"
  any_errors_fatal: true
  when: __recover_forced.msg is defined

- name: Turn autolock on again, since it is off in the new cluster
  meshwork.swarm.cluster:
    autolock_managers: true
    wait_timeout: "{{ recover_wait_timeout }}"
  when:
    - inventory_hostname == recover_waits.node
    - recover_unlock_key | length > 0
    - not ansible_check_mode

- name: Remove the lost nodes
  ansible.builtin.include_tasks: remove_nodes.yml
  when:
    - inventory_hostname == recover_waits.node
    - recover_plan.lost | length > 0
    - not ansible_check_mode

- name: Bring the manager back into the gossip
  ansible.builtin.include_role:
    name: meshwork.swarm.maintenance
    tasks_from: gossip
    rolespec_validate: false
  vars:
    __maintenance_only_manager: "{{ recover_waits.node }}"
  when:
    - recover_waits.node in ansible_play_hosts
    - not recover_plan.moved
    - not ansible_check_mode

- name: Fail if the only manager is not back in the gossip
  meshwork.swarm._show:
    error: "{{ __maintenance_gossip_failures }}"
  run_once: true
  when: __maintenance_gossip_failures | default([]) | length > 0

- name: Test the published ports
  ansible.builtin.include_tasks: ports.yml
  when:
    - recover_waits.node in ansible_play_hosts
    - not recover_plan.moved
    - not ansible_check_mode
