# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

---
- name: Collect the addresses of all hosts
  ansible.builtin.set_fact:
    __doctor_peers: "{{ ansible_play_hosts_all | map('extract', hostvars) | map(attribute='ansible_host', default='') }}"
  run_once: true

- name: Read the floating addresses of the edge hosts outside of the swarm
  ansible.builtin.include_role:
    name: meshwork.swarm.floating
    tasks_from: doctor
  vars:
    __doctor_edge_hosts: >-
      {{ groups.edge | default([]) | difference(ansible_play_hosts_all) | map('extract', hostvars)
      | selectattr('swarm_floating_addresses', 'defined') | map(attribute='inventory_hostname') }}
  run_once: true
  when: __doctor_edge_hosts | length > 0

- name: Read the evidence of each host
  meshwork.swarm._evidence:
    peers: "{{ __doctor_peers }}"
    reference_clock: "{{ now().timestamp() }}"
    timeout: 20
    _details: "{{ __doctor_details | default(false) }}"
    _watch: "{{ __doctor_watch | default(0) | int }}"
    _repeat: "{{ __doctor_repeat | default([]) }}"
  register: doctor_evidence
  # the diagnosis reports hosts that do not answer
  ignore_unreachable: true
  # the error of the module is the evidence of this host (F101)
  failed_when: false
