# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

---
- name: Collect the addresses of all hosts
  ansible.builtin.set_fact:
    __doctor_peers: "{{ ansible_play_hosts_all | map('extract', hostvars) | map(attribute='ansible_host', default='') }}"
  run_once: true

- name: Read the floating addresses of the edge hosts outside of the swarm
  meshwork.swarm._floating:
  # with run_once, an unreachable edge host would end the play
  loop: "{{ groups.edge | default([]) | difference(ansible_play_hosts_all) if inventory_hostname == ansible_play_hosts[0] else [] }}"
  when: hostvars[item].swarm_floating_addresses is defined
  delegate_to: "{{ item }}"
  register: doctor_floating
  ignore_unreachable: true
  # the diagnosis names the hosts that did not report their address
  failed_when: false

- name: Read the evidence of each host
  meshwork.swarm.evidence:
    peers: "{{ __doctor_peers }}"
    reference_clock: "{{ now().timestamp() }}"
    timeout: 20
    _details: "{{ __doctor_details | default(false) }}"
  register: doctor_evidence
  # the diagnosis reports hosts that do not answer
  ignore_unreachable: true
  # the error of the module is the evidence of this host (F101)
  failed_when: false
