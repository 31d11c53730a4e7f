# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Read the limits, unless the plan has read them
  ansible.builtin.include_tasks: read_limits.yml
  when: site_phase is not defined

- name: Check that each node can get its limits
  meshwork.swarm._decide:
    what: judge_limits
  run_once: true
  register: __firewall_lacking

- name: Limit the clients before the ports open
  meshwork.swarm.firewall:
    _phase: apply_limits
  loop: "{{ __firewall_lacking.requests[:-1] }}"
  loop_control:
    loop_var: firewall_request
    label: "{{ firewall_request.host }}"
  delegate_to: "{{ firewall_request.host }}"
  run_once: true
  any_errors_fatal: true

# A loop continues after a failure. The last node is the manager, whose rules show the next deploy that all nodes have the limits.
- name: Limit the clients on the last node
  meshwork.swarm.firewall:
    _phase: apply_limits
  loop: "{{ __firewall_lacking.requests[-1:] }}"
  loop_control:
    loop_var: firewall_request
    label: "{{ firewall_request.host }}"
  delegate_to: "{{ firewall_request.host }}"
  run_once: true
  any_errors_fatal: true
