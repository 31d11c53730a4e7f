# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

---
- name: Plan the test connections
  meshwork.swarm._trace:
    from: "{{ trace_from }}"
    to: "{{ trace_to }}"
    probe: plan
  register: trace_plan
  run_once: true

- name: Count the packets before the test
  meshwork.swarm._traffic:
    step: trace
    counters: "{{ trace_plan.probe[inventory_hostname].counters }}"
  register: trace_before
  when: inventory_hostname in trace_plan.probe

- name: Open the test connections
  meshwork.swarm._traffic:
    step: trace
    requests: "{{ trace_plan.probe[inventory_hostname].requests }}"
  register: trace_answers
  when: trace_plan.probe[inventory_hostname].requests | default([]) | length > 0

- name: Count the packets after the test
  meshwork.swarm._traffic:
    step: trace
    counters: "{{ trace_plan.probe[inventory_hostname].counters }}"
  register: trace_after
  when: inventory_hostname in trace_plan.probe
