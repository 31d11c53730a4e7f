# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Collect the findings
  meshwork.swarm._decide:
    what: collect_findings
  register: __mend_collected
  run_once: true

- name: Plan the repairs
  ansible.builtin.set_fact:
    mend_state: "{{ __mend_collected.state }}"
    mend_plan: "{{ __mend_collected.plan }}"
  run_once: true

- name: Show the plan
  meshwork.swarm._show:
    msg: "{{ mend_plan.summary }}"
  run_once: true
  when: mend_plan.summary | length > 0

- name: Run the repairs, and test whether they help
  ansible.builtin.include_tasks: repair.yml
  when: mend_plan.repairs | length > 0 and not ansible_check_mode

- name: Test the nodes on which no test of the doctor fails
  ansible.builtin.include_tasks: test.yml
  when: mend_plan.restarts | length > mend_state.restarts | length and mend_state.results | length == 0 and not ansible_check_mode

- name: Restart Docker where a test fails, and nothing else helps
  ansible.builtin.include_tasks: restart.yml
  when: mend_state.restarts | length > 0 and mend_restart != 'never' and not ansible_check_mode

- name: Check that no problem remains
  meshwork.swarm._show:
    error: "{{ mend_state.remaining }}"
  run_once: true
  when: not ansible_check_mode and mend_state.remaining | length > 0
