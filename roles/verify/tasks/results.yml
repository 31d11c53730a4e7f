# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

---
- name: Test the swarm with traffic
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/probe.yml"

# If such a host does not answer, the report lists its tests as not tested. With run_once, it would end the play for all hosts.
- name: Test the firewalls from hosts outside of the swarm
  meshwork.swarm._probe:
    facts: {}
    deadline: "{{ verify_deadline }}"
    _attempts: "{{ __verify_plan.attempts[item] }}"
    _outside: true
  loop: "{{ __verify_plan.outside }}"
  delegate_to: "{{ item }}"
  become: false
  when: inventory_hostname == ansible_play_batch[0]
  ignore_unreachable: true
  failed_when: false
  register: __verify_outside

- name: Send the checks of the applications
  ansible.builtin.include_role:
    name: meshwork.swarm.checks
    tasks_from: read

- name: Ask the routes of the edge
  ansible.builtin.include_role:
    name: meshwork.swarm.edge
    tasks_from: ask
    apply:
      tags: [always]
  run_once: true
  when: groups.edge | default([]) | length > 0

- name: Combine the results of all hosts
  meshwork.swarm._decide:
    what: combine_test_results
  register: __verify_combined
  run_once: true

- name: Keep the report
  ansible.builtin.set_fact:
    verify_report: "{{ __verify_combined.report }}"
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
