# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Check the confirmation
  meshwork.swarm._decide:
    what: confirm_reset
  run_once: true

- name: Find a live manager
  ansible.builtin.include_role:
    name: meshwork.swarm.live_manager
  vars:
    live_manager_gather: [services]
    # a node outside of the run would lose its swarm
    live_manager_needs: [swarm, nodes]

- name: Show the backups and jobs of the hosts
  ansible.builtin.include_role:
    name: meshwork.swarm.removal
    tasks_from: plan_timers
  vars:
    __removal_hosts: "{{ ansible_play_hosts }}"

- name: Remove the backups and jobs
  ansible.builtin.include_role:
    name: meshwork.swarm.removal
    tasks_from: remove_timers

- name: Remove the floating addresses
  meshwork.swarm._floating:
    addresses: []
  when: swarm_floating_addresses is defined

- name: Remove the services, so that no host waits for tasks when it leaves
  when: live_manager_host | length > 0
  run_once: true
  block:
    - name: List the services
      meshwork.swarm._decide:
        what: list_services_to_remove
      register: reset_plan

    - name: Remove all services
      meshwork.swarm.services:
        services: "{{ reset_plan.services }}"
        wait_timeout: "{{ reset_wait_timeout }}"
      # must be a host name even if the task is skipped
      delegate_to: "{{ live_manager_host or inventory_hostname }}"

- name: Make the workers leave
  meshwork.swarm.membership:
    state: left
    restart_docker: "{{ engine_restart | default('') != 'never' }}"
    # a manager that has just started can look like a worker
    force: true
    wait_timeout: "{{ reset_wait_timeout }}"
  when: live_manager_info.membership.role != 'manager'

- name: Make the managers leave, one at a time
  meshwork.swarm.membership:
    state: left
    restart_docker: "{{ engine_restart | default('') != 'never' }}"
    force: true
    wait_timeout: "{{ reset_wait_timeout }}"
  throttle: 1
  when: live_manager_info.membership.role == 'manager'

- name: End the isolation of an incomplete restore
  meshwork.swarm._data_manager:
    step: admit
  when: live_manager_info.host['_is_restoring'] | default(false)

- name: Remove the firewall rules
  meshwork.swarm.firewall:
    state: absent
    # in check mode, the host has not left
    _without_swarm: true
  when: reset_firewall | bool

- name: Remove the cached bytecode of the modules
  ansible.builtin.file:
    path: /run/meshwork-swarm-bytecode
    state: absent
  # each run of this role fills the cache again
  changed_when: false
  # a read-only cache has only code, and ends with the next boot
  failed_when: false
