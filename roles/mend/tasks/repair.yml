# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Test the swarm before the repairs
  ansible.builtin.include_tasks: test.yml

- name: Record the results of the tests
  ansible.builtin.set_fact:
    mend_before: "{{ {'findings': mend_findings, 'results': mend_results} }}"
  run_once: true

- name: Run the repairs of this host
  meshwork.swarm.repair:
    repairs: "{{ mend_plan.repairs[inventory_hostname] }}"
  register: mend_repaired
  when: inventory_hostname in mend_plan.repairs

# Until then, tests fail, and the repairs would be reverted. A node that is back also runs tasks that another node has replaced.
- name: Wait until the nodes are back, and each service runs exactly its tasks again
  meshwork.swarm.cluster_info:
    gather: [nodes, services]
  register: mend_swarm
  until: >-
    mend_swarm is failed or mend_swarm.attempts >= 12
    or (mend_swarm.nodes | rejectattr('state', 'equalto', 'ready') | length == 0
    and mend_swarm.services | rejectattr('mode', 'search', 'job') | map(attribute='running') | list
    == mend_swarm.services | rejectattr('mode', 'search', 'job') | map(attribute='desired') | list)
  retries: 12
  delay: 5
  # without a manager, or with a service that never runs, the tests show the reason
  failed_when: false
  run_once: true
  delegate_to: "{{ live_manager_host | default(inventory_hostname, true) }}"

# The diagnosis reports a failing service until one of its tasks has run for 15 seconds.
- name: Let new tasks run for some seconds
  ansible.builtin.pause:
    seconds: "{{ 30 if __mend_removed else 15 }}"
  when: mend_swarm.attempts | default(1) > 1 or __mend_removed
  vars:
    # The first read can come before the manager knows that a container is gone. Its new task then starts during this pause.
    __mend_removed: "{{ 'rm' in mend_plan.repairs.values() | flatten | map(attribute='commands') | flatten }}"

- name: Find the remaining problems
  ansible.builtin.include_role:
    name: meshwork.swarm.doctor
  vars:
    doctor_fail: false
    doctor_report_path: ""

- name: Test the swarm after the repairs
  ansible.builtin.include_tasks: test.yml

- name: Find out which repairs helped
  ansible.builtin.set_fact:
    mend_checked: "{{ mend_before | meshwork.swarm.repair_results(__mend_after, mend_plan.repairs) }}"
    mend_restarts: "{{ (mend_before | meshwork.swarm.repair_results(__mend_after, mend_plan.repairs)).restarts }}"
  vars:
    __mend_after:
      findings: "{{ doctor_diagnosis.findings }}"
      results: "{{ mend_results }}"
      failures: "{{ ansible_play_hosts | map('extract', hostvars) | map(attribute='mend_repaired.failures', default=[]) | flatten }}"
  run_once: true

- name: Show which repairs helped
  ansible.builtin.debug:
    msg: "{{ mend_checked.summary }}"
  run_once: true

- name: Revert the repairs that did not help
  meshwork.swarm.repair:
    repairs: "{{ mend_checked.undo[inventory_hostname] }}"
  when: inventory_hostname in mend_checked.undo
