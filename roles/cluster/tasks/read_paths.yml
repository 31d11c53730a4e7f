# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: List the ports that a join, a promotion or an encrypted network needs
  meshwork.swarm._decide:
    what: list_needed_paths
  register: __cluster_paths
  run_once: true

- name: Test these ports
  meshwork.swarm._traffic:
    step: paths
    address: "{{ cluster_request.address }}"
    paths: "{{ cluster_request.paths }}"
  loop: "{{ __cluster_paths.requests[inventory_hostname] | default([]) }}"
  loop_control:
    loop_var: cluster_request
    label: "{{ cluster_request.host }}"
  delegate_to: "{{ cluster_request.host }}"
  register: __cluster_tested_paths
  # only a port that is certainly closed stops the run
  ignore_unreachable: true
  failed_when: false
  any_errors_fatal: false
