# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

---
- name: Test the swarm with traffic
  ansible.builtin.import_tasks: probe.yml

- name: Combine the results of all hosts
  ansible.builtin.set_fact:
    verify_report: >-
      {{ ansible_play_hosts | map('extract', hostvars, 'verify_probe') | list
      | meshwork.swarm.verify_report(ansible_play_hosts_all | difference(ansible_play_hosts), hostvars[live_manager_host].live_manager_info) }}
  run_once: true

- name: Write the report to the controller
  ansible.builtin.copy:
    content: "{{ verify_report | to_nice_json(sort_keys=false) }}\n"
    # tasks on localhost run in the directory of the playbook
    dest: "{{ [lookup('ansible.builtin.env', 'PWD'), verify_report_path | expanduser] | path_join }}"
    mode: "0644"
  delegate_to: localhost
  become: false
  run_once: true
  check_mode: false
  when: verify_report_path | length > 0

- name: Write the results as JUnit XML
  meshwork.swarm._report:
    what: verify
    path: "{{ verify_junit_path }}"
  run_once: true
  when: verify_junit_path | length > 0
