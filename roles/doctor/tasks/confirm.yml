# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

---
# Tasks that start or stop at this moment cause findings that are gone in the next diagnosis.
- name: Read the evidence of each host again
  ansible.builtin.import_tasks: evidence.yml

- name: Show the problems
  meshwork.swarm.diagnosis:
    confirm: "{{ doctor_diagnosis.findings }}"
    last: "{{ __doctor_last | default(false) }}"
    fail: "{{ doctor_fail | bool }}"
    path: "{{ doctor_report_path or omit }}"
    junit: "{{ doctor_junit_path or omit }}"
  register: doctor_diagnosis
  run_once: true
