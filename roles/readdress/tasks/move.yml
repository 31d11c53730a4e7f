# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Each task runs once: on the host that moves, or on a manager that does not move at the moment.
- name: Copy the swarm state of the host
  meshwork.swarm._node_state:
    step: copy
  changed_when: true
  run_once: true
  delegate_to: "{{ readdress_move.host }}"
  when: readdress_move._copies_state

- name: Disable the node in HAProxy
  ansible.builtin.include_role:
    name: meshwork.swarm.maintenance
    tasks_from: edge
  vars:
    __maintenance_edge_state: maint
    __maintenance_servers: "{{ readdress_move.servers }}"

- name: Move the floating addresses to the other nodes
  meshwork.swarm._floating:
    addresses: []
  when: inventory_hostname == readdress_move.host and swarm_floating_addresses is defined

- name: Save the role and availability in a label, then drain and demote the node
  meshwork.swarm.nodes:
    nodes:
      - id: "{{ readdress_move.node_id }}"
        name: "{{ readdress_move.host }}"
        labels:
          io.meshwork.swarm.readdress: "{{ readdress_move.record }}"
        availability: drain
        role: "{{ 'worker' if readdress_move.demotes else omit }}"
        _away: rejoin
    _storage: "{{ maintenance_mounts.storage }}"
    wait_timeout: "{{ readdress_wait_timeout }}"
  run_once: true
  delegate_to: "{{ readdress_move.manager }}"
  when: readdress_move.leaves

- name: Start Docker without the swarm state with which it fails
  meshwork.swarm._node_state:
    step: discard
    wait_timeout: "{{ readdress_wait_timeout }}"
  changed_when: true
  run_once: true
  delegate_to: "{{ readdress_move.host }}"
  when: readdress_move._discards_state

- name: Make the host leave the swarm
  meshwork.swarm.membership:
    state: left
    force: "{{ readdress_move.force }}"
    restart_docker: "{{ hostvars[readdress_move.host].engine_restart | default('') != 'never' }}"
    wait_timeout: "{{ readdress_wait_timeout }}"
  register: readdress_left
  # the host still acts as a manager for some seconds
  until: readdress_left is succeeded
  retries: 10
  delay: 3
  run_once: true
  delegate_to: "{{ readdress_move.host }}"
  when: readdress_move.leaves

- name: Add the routes that the new address needs
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/routes.yml"
  when: inventory_hostname == readdress_move.host

- name: Read the join tokens
  meshwork.swarm.cluster_info:
    gather: [join_tokens]
  register: readdress_tokens
  run_once: true
  delegate_to: "{{ readdress_move.manager }}"
  no_log: true
  when: readdress_move.joins

- name: Join with the new addresses, without tasks
  meshwork.swarm.membership:
    role: "{{ readdress_move.role }}"
    remote_addrs: ["{{ readdress_move.remote_addr }}"]
    join_token: "{{ readdress_tokens.join_tokens[readdress_move.role] }}"
    advertise_addr: "{{ readdress_move.addresses.advertise_addr }}"
    listen_addr: "{{ readdress_move.addresses.listen_addr | default(omit, true) }}"
    data_path_addr: "{{ readdress_move.addresses.data_path_addr | default(omit, true) }}"
    availability: drain
    wait_timeout: "{{ readdress_wait_timeout }}"
  run_once: true
  delegate_to: "{{ readdress_move.host }}"
  when: readdress_move.joins

- name: Read the new node ID
  meshwork.swarm.cluster_info:
  register: readdress_new
  run_once: true
  delegate_to: "{{ readdress_move.host }}"

- name: Delete the join tokens from the facts
  ansible.builtin.set_fact:
    readdress_tokens: {}
  no_log: true
  run_once: true
  when: readdress_move.joins

- name: Wait until the node is ready, and reachable if it is a manager
  meshwork.swarm.cluster_info:
    gather: [nodes]
  register: readdress_nodes
  until: >-
    readdress_nodes.nodes | default([]) | selectattr('id', 'equalto', readdress_new.membership.node_id) | selectattr('state', 'equalto', 'ready')
    | selectattr('reachability', 'in', readdress_move.reachability) | length == 1
  retries: "{{ (readdress_wait_timeout | int / 3) | round(0, 'ceil') | int }}"
  delay: 3
  run_once: true
  delegate_to: "{{ readdress_move.manager }}"

- name: Restore the role, availability and labels
  meshwork.swarm.nodes:
    nodes:
      - id: "{{ readdress_new.membership.node_id }}"
        name: "{{ readdress_move.host }}"
        role: "{{ readdress_move.role }}"
        availability: "{{ readdress_move.availability }}"
        labels: "{{ readdress_move.labels }}"
    merge_labels: "{{ readdress_move.merge_labels }}"
    wait_timeout: "{{ readdress_wait_timeout }}"
  run_once: true
  delegate_to: "{{ readdress_move.manager }}"

- name: Enable the node in HAProxy
  ansible.builtin.include_role:
    name: meshwork.swarm.maintenance
    tasks_from: edge
  vars:
    __maintenance_edge_state: ready
    __maintenance_servers: "{{ readdress_move.servers }}"

- name: Remove the old node
  meshwork.swarm.nodes:
    nodes: "{{ readdress_move.old_nodes }}"
    wait_timeout: "{{ readdress_wait_timeout }}"
  run_once: true
  delegate_to: "{{ readdress_move.manager }}"
  when: readdress_move.old_nodes | length > 0

- name: Update keepalived with the new address of the node
  ansible.builtin.include_tasks: floating.yml
  when: __live_manager_hosts.hosts.floating | default({}) | length > 0

- name: Wait until the services and containers run again
  ansible.builtin.include_role:
    name: meshwork.swarm.maintenance
    tasks_from: compare
  vars:
    # as on a drained node, a container on an overlay network does not start again
    __maintenance_compared: "{{ {readdress_move.host: 'drain'} }}"
    maintenance_wait_timeout: "{{ readdress_wait_timeout }}"
    maintenance_require_traffic: false
  # otherwise, nothing is back before the last node has moved
  when: not readdress_plan._split
