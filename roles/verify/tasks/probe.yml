# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

---
- name: Read the state of the cluster
  ansible.builtin.include_role:
    name: meshwork.swarm.live_manager
  vars:
    live_manager_gather: [swarm, nodes, networks, services, tasks, _endpoints]
    live_manager_needs: [swarm, manager]

- name: Plan the tests of isolation
  meshwork.swarm._decide:
    what: plan_isolation_tests
  register: __verify_plan
  run_once: true

- name: Test the swarm with traffic from every host
  meshwork.swarm._probe:
    facts: "{{ __verify_plan.facts }}"
    tcp_ports: "{{ verify_tcp_ports }}"
    limited_ports: "{{ __verify_plan.limited_ports[inventory_hostname] }}"
    retry_for: "{{ verify_retry_for }}"
    deadline: "{{ verify_deadline }}"
    _attempts: "{{ __verify_plan.attempts[inventory_hostname] }}"
  register: verify_probe
