# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

---
- name: Test the swarm and collect the results
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/results.yml"

- name: Find the cause of the failures
  ansible.builtin.include_role:
    name: meshwork.swarm.doctor
  vars:
    doctor_fail: false
  when: verify_report.failed | length > 0

- name: Show the results
  run_once: true
  block:
    - name: Summarize the results
      meshwork.swarm._decide:
        what: summarize_tests
      register: __verify_summary

    - name: Fail if a test failed
      meshwork.swarm._show:
        error: "{{ __verify_summary.lines }}"
      when: verify_report.failed | length > 0

    - name: Show the results
      meshwork.swarm._show:
        msg: "{{ __verify_summary.lines }}"
