# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

---
- name: Count the packets between nodes that do not reach each other
  meshwork.swarm._traffic:
    step: count
    plan: "{{ doctor_diagnosis._count[inventory_hostname] }}"
  register: __doctor_counted
  when: inventory_hostname in doctor_diagnosis._count | default({})
  # without both ends, the diagnosis says that the cause is not known
  ignore_unreachable: true
  # a host that cannot count must not end the diagnosis of the others
  failed_when: false

# Tasks that start or stop at this moment cause findings that are gone in the next diagnosis.
- name: Read the evidence of each host again
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/evidence.yml"
  vars:
    __doctor_details: true
    __doctor_watch: "{{ doctor_watch_seconds | int and doctor_watch_seconds | int + 5 }}"
    __doctor_repeat: "{{ doctor_diagnosis._repeat | default([]) }}"

- name: Send the checks
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/checks.yml"

- name: Show the problems
  meshwork.swarm._diagnosis:
    confirm: "{{ doctor_diagnosis.findings }}"
    last: "{{ __doctor_last | default(false) }}"
    fail: "{{ doctor_fail | bool }}"
    path: "{{ doctor_report_path or omit }}"
    junit: "{{ doctor_junit_path or omit }}"
    metrics: "{{ doctor_metrics_path or omit }}"
  register: doctor_diagnosis
  run_once: true
