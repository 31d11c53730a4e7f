# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Add the routes that the new address needs
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/routes.yml"
  when: inventory_hostname == readdress_restart.host

- name: Restart Docker with the new addresses
  meshwork.swarm._node_addresses:
    advertise_addr: "{{ readdress_restart.addresses.advertise_addr | default(omit, true) }}"
    listen_addr: "{{ readdress_restart.addresses.listen_addr | default(omit, true) }}"
    data_path_addr: "{{ readdress_restart.addresses.data_path_addr | default(omit, true) }}"
    manager_addr: "{{ readdress_restart.manager_addr | default(omit, true) }}"
    unlock_key: "{{ cluster_unlock_key | default(swarm_unlock_key) | default(omit, true) }}"
    wait_timeout: "{{ readdress_wait_timeout }}"
  any_errors_fatal: true
  when: inventory_hostname == readdress_restart.host
