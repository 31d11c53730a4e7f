# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Start a temporary container on the parallel network
  meshwork.swarm._traffic:
    _phase: run_network_test
    step: start
  register: __networks_started

- name: Collect the addresses of the containers
  meshwork.swarm._decide:
    what: collect_test_addresses
  register: __networks_containers
  run_once: true

- name: Ping the containers of the other nodes
  meshwork.swarm._traffic:
    _phase: run_network_test
    step: ping
    addresses: "{{ __networks_containers.addresses }}"
  register: __networks_pinged

- name: Remove the temporary container
  meshwork.swarm._traffic:
    _phase: run_network_test
    step: remove

- name: Compare the answers
  meshwork.swarm._decide:
    what: judge_network_test
  register: __networks_verdict
  run_once: true

- name: Stop the replacement
  when: __networks_verdict.failures | length > 0
  run_once: true
  block:
    - name: Remove the parallel network
      meshwork.swarm._traffic:
        _phase: discard_parallel_network
        step: discard
      delegate_to: "{{ networks_manager }}"
  always:
    - name: Report the lost packets
      meshwork.swarm._show:
        error: "{{ __networks_verdict.failures | join(' ') }}"

- name: Continue on the manager
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/networks.yml"
