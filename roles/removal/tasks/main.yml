# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Check that removal_node is set
  meshwork.swarm._decide:
    what: check_removal_node
  run_once: true

- name: Find a live manager
  ansible.builtin.include_role:
    name: meshwork.swarm.live_manager
  vars:
    live_manager_needs: [swarm, manager]
    __live_manager_may_be_lost: "{{ inventory_hostname == removal_node }}"

- name: Record the running services and containers
  ansible.builtin.include_role:
    name: meshwork.swarm.maintenance
    tasks_from: baseline

- name: Find the node, and a manager that stays
  meshwork.swarm._decide:
    what: plan_removal
  register: removal_plan
  run_once: true

# a node stays ready for three heartbeats after its host has left the swarm, or has stopped
- name: Wait until the node is down, because its host is not in this run
  meshwork.swarm.cluster_info:
    gather: [nodes]
  register: __removal_nodes
  # the next task reports a node that stays ready
  until: >-
    __removal_nodes.attempts * 5 > [removal_wait_timeout | int, 20] | min
    or __removal_nodes.nodes | default([]) | selectattr('id', 'in', removal_plan._awaited) | selectattr('state', 'equalto', 'ready') | length == 0
  retries: 4
  delay: 5
  run_once: true
  delegate_to: "{{ removal_plan.manager }}"
  when: removal_plan._awaited | length > 0

- name: Check that the node can be removed
  meshwork.swarm._decide:
    what: check_node_is_down
  run_once: true
  when: removal_plan._awaited | length > 0

- name: Show the plan
  ansible.builtin.include_role:
    name: meshwork.swarm.maintenance
    tasks_from: show
  vars:
    __maintenance_plan: "{{ removal_plan }}"

- name: Show the backups and jobs of its host
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/plan_timers.yml"
  vars:
    __removal_hosts: "{{ removal_plan.cleared }}"

- name: Record the baseline of the ports and checks
  ansible.builtin.include_role:
    name: meshwork.swarm.checks
    tasks_from: note
  vars:
    __checks_manager: "{{ removal_plan.manager }}"
  when: removal_plan.remove | length > 0

- name: Remove the node
  block:
    - name: Disable the node in HAProxy
      ansible.builtin.include_role:
        name: meshwork.swarm.maintenance
        tasks_from: edge
      vars:
        __maintenance_edge_state: maint
        __maintenance_servers: "{{ removal_plan.servers }}"

    - name: Move the floating addresses to the other nodes
      meshwork.swarm._floating:
        addresses: []
      when: maintenance_found.floating is defined and inventory_hostname in removal_plan.leaving

    - name: Drain and demote the node
      meshwork.swarm.nodes:
        nodes: "{{ removal_plan.drain }}"
        accept_data_loss: "{{ removal_plan.accept_data_loss }}"
        _storage: "{{ maintenance_mounts.storage }}"
        wait_timeout: "{{ removal_wait_timeout }}"
      run_once: true
      delegate_to: "{{ removal_plan.manager }}"
      when: removal_plan.drain | length > 0

    - name: Remove the backups and jobs of its host
      ansible.builtin.import_tasks: "{{ role_path }}/tasks/remove_timers.yml"

    - name: Make the host leave the swarm
      meshwork.swarm.membership:
        state: left
        restart_docker: "{{ engine_restart | default('') != 'never' }}"
        # the swarm has demoted the node, but its host notices this some seconds later, and never if it is locked
        force: true
        wait_timeout: "{{ removal_wait_timeout }}"
      when: inventory_hostname in removal_plan.leaving

    - name: Remove the node from the swarm
      meshwork.swarm.nodes:
        nodes: "{{ removal_plan.remove }}"
        accept_data_loss: "{{ removal_plan.accept_data_loss }}"
        _storage: "{{ maintenance_mounts.storage }}"
        wait_timeout: "{{ removal_wait_timeout }}"
      run_once: true
      delegate_to: "{{ removal_plan.manager }}"
      when: removal_plan.remove | length > 0
  always:
    # otherwise HAProxy would not use a host that joins again
    - name: Enable the node in HAProxy, whose health checks then decide
      ansible.builtin.include_role:
        name: meshwork.swarm.maintenance
        tasks_from: edge
      vars:
        __maintenance_edge_state: ready
        __maintenance_servers: "{{ removal_plan.servers }}"

- name: Compare the remaining nodes with their state before the run
  ansible.builtin.include_role:
    name: meshwork.swarm.maintenance
    tasks_from: compare
  vars:
    __checks_manager: "{{ removal_plan.manager }}"
    __checks_removes_nodes: true
    __maintenance_remaining: "{{ maintenance_impact.remaining }}"
    __maintenance_compared: "{{ removal_plan.members }}"
    maintenance_wait_timeout: "{{ removal_wait_timeout }}"
  when: removal_plan.remove | length > 0 and not ansible_check_mode
