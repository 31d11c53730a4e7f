# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Start Docker, in case an interrupted run stopped it
  ansible.builtin.systemd_service:
    name: docker.service
    state: started
  when: inventory_hostname == restore_node

- name: Find live managers, also outside of --limit
  ansible.builtin.include_role:
    name: meshwork.swarm.live_manager
  vars:
    # the hosts can still have the state of the lost swarm
    live_manager_needs: []
    __live_manager_may_be_lost: "{{ inventory_hostname != restore_node }}"

- name: Check that no other swarm is running
  ansible.builtin.assert:
    that: __restore_running | length == 0
    fail_msg: >-
      {{ __restore_running | join(', ') }}: managers of a running swarm, and a restore would create a second one. To replace a lost manager, run site.
      To return to the state of the archive, remove the running swarm first with the playbook reset. To only test the archive, use --check
      without restore_node. Nothing was changed.
    quiet: true
  vars:
    __restore_running: "{{ live_manager_view.all_managers | reject('equalto', restore_node) }}"
  run_once: true

- name: Install the libraries that decrypt the swarm state
  ansible.builtin.include_role:
    name: meshwork.swarm.maintenance
    tasks_from: packages
  vars:
    maintenance_packages: "{{ restore_packages }}"
  when:
    - inventory_hostname == restore_node
    - restore_install | bool
    - restore_unlock_key | length > 0

- name: Read the moves and restores of data that the hosts remember
  meshwork.swarm._data_node:
    step: read
  register: __restore_stored
  ignore_unreachable: true
  when: not (live_manager_info._lost | default(false))

- name: Restore the swarm state
  ansible.builtin.include_tasks: state.yml
  when:
    - inventory_hostname == restore_node
    # in check mode, the libraries can be missing
    - not ansible_check_mode or maintenance_installed | default({}) is not changed
