# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

---
- name: Read the evidence of each host
  ansible.builtin.include_role:
    name: meshwork.swarm.doctor
    tasks_from: evidence

- name: Test the paths with real connections
  ansible.builtin.include_tasks: probe.yml
  when: trace_probe | bool

- name: Show each hop
  meshwork.swarm._trace:
    from: "{{ trace_from }}"
    to: "{{ trace_to }}"
    probe: "{{ 'results' if trace_probe | bool else omit }}"
    fail: "{{ trace_fail | bool }}"
    path: "{{ trace_report_path or omit }}"
  register: trace_result
  run_once: true
