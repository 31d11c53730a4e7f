# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

---
- name: Read the evidence of each host
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/evidence.yml"
  vars:
    __doctor_watch: "{{ doctor_watch_seconds }}"

- name: Send the checks
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/checks.yml"

- name: Compare all hosts
  meshwork.swarm._diagnosis:
    path: "{{ doctor_report_path or omit }}"
    junit: "{{ doctor_junit_path or omit }}"
    metrics: "{{ doctor_metrics_path or omit }}"
  register: doctor_diagnosis
  run_once: true

- name: Check that the problems remain
  ansible.builtin.include_tasks: confirm.yml
  when: not doctor_diagnosis.confirmed

# A problem can change its name: some seconds after the Engine of a manager has stopped, the others have no leader.
- name: Check that the new problems remain
  ansible.builtin.include_tasks: confirm.yml
  vars:
    __doctor_last: true
  when: not doctor_diagnosis.confirmed
