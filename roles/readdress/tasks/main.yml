# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# first, since all managers can be affected
- name: Start a Docker that has failed for want of a route to the address of its join
  meshwork.swarm._node_state:
    step: start
    wait_timeout: "{{ readdress_wait_timeout }}"
  register: __readdress_started
  changed_when: __readdress_started.acted | default(false)

- name: Find a live manager and read the current addresses
  ansible.builtin.include_role:
    name: meshwork.swarm.live_manager
  vars:
    live_manager_gather: [swarm, nodes, services, networks, interfaces, addresses, overlays]
    # the firewall of every node must accept the new addresses
    live_manager_needs: "{{ ['swarm', 'nodes'] if readdress_firewall | bool else ['swarm'] }}"
    __live_manager_offline: "{{ inventory_hostname == readdress_rejoin }}"

- name: Record the running services and containers
  ansible.builtin.include_role:
    name: meshwork.swarm.maintenance
    tasks_from: baseline
  vars:
    __maintenance_destinations: >-
      {{ ansible_play_hosts | map('extract', hostvars, 'live_manager_info') | map(attribute='interfaces', default={})
      | map('dict2items') | flatten | map(attribute='value') | flatten | unique }}

- name: Plan the moves
  meshwork.swarm._decide:
    what: plan_address_moves
  register: readdress_plan
  run_once: true

- name: Show the plan
  ansible.builtin.include_role:
    name: meshwork.swarm.maintenance
    tasks_from: show
  vars:
    __maintenance_plan: "{{ readdress_plan }}"

- name: Record the baseline of the ports and checks
  ansible.builtin.include_role:
    name: meshwork.swarm.checks
    tasks_from: note
  when: readdress_plan.changes

- name: Accept the old and the new addresses in the firewalls
  ansible.builtin.include_role:
    name: meshwork.swarm.firewall
  when:
    - readdress_plan.changes
    - readdress_firewall | bool
    - not ansible_check_mode

- name: Keep the tasks with local data on the nodes that restart
  meshwork.swarm.nodes:
    nodes: "{{ readdress_plan.held_nodes }}"
    _storage: "{{ maintenance_mounts.storage }}"
    wait_timeout: "{{ readdress_wait_timeout }}"
  run_once: true
  delegate_to: "{{ live_manager_host | default(inventory_hostname, true) }}"
  when:
    - readdress_plan.held_nodes | length > 0
    - not ansible_check_mode

- name: Restart the nodes that cannot leave and join again
  ansible.builtin.include_tasks: restart.yml
  loop: "{{ readdress_plan.restarts }}"
  loop_control:
    loop_var: readdress_restart
    label: "{{ readdress_restart.description }}"

- name: Move the nodes
  when:
    - readdress_plan.changes
    - not ansible_check_mode
  block:
    - name: Move one node
      ansible.builtin.include_tasks: move.yml
      loop: "{{ readdress_plan.moves }}"
      loop_control:
        loop_var: readdress_move
        label: "{{ readdress_move.description }}"

    - name: Read the new addresses
      ansible.builtin.include_role:
        name: meshwork.swarm.live_manager

    - name: Accept only the new addresses in the firewalls
      ansible.builtin.include_role:
        name: meshwork.swarm.firewall
      when: readdress_firewall | bool

    - name: Wait for the services that could not return earlier
      ansible.builtin.include_tasks: services.yml
      when: readdress_plan.restarts | length > 0 or readdress_plan._split

    - name: Update keepalived with the new addresses of the restarted nodes
      ansible.builtin.include_tasks: floating.yml
      when: readdress_plan.restarts | length > 0 and __live_manager_hosts.hosts.floating | default({}) | length > 0

- name: Correct the addresses for IPsec, and test the overlay networks
  ansible.builtin.include_tasks: finish.yml
  when:
    - readdress_plan.changes or readdress_plan._ipsec | length > 0
    - not ansible_check_mode

- name: Fail for the faults that the role cannot mend
  meshwork.swarm._show:
    faults: true
  any_errors_fatal: true
  when: __has_faults is defined
