# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Store the advertised address as the one for IPsec
  meshwork.swarm._node_state:
    step: ipsec
  register: __readdress_stored
  changed_when: __readdress_stored.acted | default(false)
  any_errors_fatal: true
  # site would restart a host with a stored address
  when: live_manager_info.host._ipsec is defined and inventory_hostname not in readdress_plan._left

- name: List the nodes on which Docker must still restart
  meshwork.swarm._decide:
    what: list_last_restarts
  register: __readdress_last
  run_once: true

- name: Restart Docker on these nodes
  ansible.builtin.include_role:
    name: meshwork.swarm.engine
    tasks_from: repair
  vars:
    engine_repairs: "{{ __readdress_last.restarts }}"
    # the plan has accepted the first restart of these nodes
    engine_allow_interruption: "{{ readdress_allow_interruption | bool or readdress_plan._early | length > 0 }}"
    engine_wait_timeout: "{{ readdress_wait_timeout }}"
  when: __readdress_last.restarts | length > 0

- name: Test the overlay networks of all nodes that have changed
  ansible.builtin.include_role:
    name: meshwork.swarm.maintenance
    tasks_from: overlays
  vars:
    maintenance_require_traffic: false
    # the baseline does not count: it can be from the middle of an interrupted move, or have the fault that this run repairs
    __maintenance_silent_before: "{{ __readdress_last.dead }}"
  when: inventory_hostname in readdress_plan._compared or inventory_hostname in __readdress_last.restarts

- name: Test the published ports of a node that has joined again
  ansible.builtin.include_tasks: ports.yml
  when: readdress_rejoin | length > 0

- name: Fail for the nodes that keep the wrong address for IPsec
  meshwork.swarm._show:
    error: "{{ __readdress_last.broken }}"
  run_once: true
  when: __readdress_last.broken | length > 0
