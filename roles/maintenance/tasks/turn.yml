# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The turn of one node, or of a batch of workers. Ansible prints each include, so the usual steps are imports.
- name: Take the node out of service
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/main.yml"
  # without hosts, the turn only completes that of an interrupted run
  when: __maintenance_batch.hosts | length > 0

# a node has an overlay network only while it runs a task on it
- name: Test the nodes of the previous batch, now that they have tasks
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/overlays.yml"
  when: inventory_hostname in __maintenance_batch.previous

- name: Do the work on the hosts
  when: inventory_hostname in __maintenance_batch.hosts
  # all hosts must reach the next tasks, which return the nodes to service
  any_errors_fatal: false
  block:
    - name: Reset the result of the work
      ansible.builtin.set_fact:
        maintenance_failure: {}

    - name: Do the work
      ansible.builtin.include_role:
        name: "meshwork.swarm.{{ maintenance_plan.work.role }}"
        tasks_from: "{{ maintenance_plan.work.tasks }}"
        rolespec_validate: false
  rescue:
    - name: Record why the work failed
      ansible.builtin.set_fact:
        maintenance_failure:
          text: "{{ inventory_hostname }}: {{ ansible_failed_result.msg | default(ansible_failed_task.name) }}"
          returns: "{{ __maintenance_returns_after_failure | default(false) }}"

- name: Stop if a host no longer answers
  meshwork.swarm._show:
    error: "{{ __maintenance_lost | join(', ') }}: Ansible has lost this host, so its node stays out of service. Run again when it answers."
  run_once: true
  when: __maintenance_lost | length > 0

- name: Stop if the work failed, and the node must stay out of service
  meshwork.swarm._show: &failed_work
    error: "{{ __maintenance_failures | map(attribute='text') | join('\n') }}"
  run_once: true
  when: __maintenance_failures | map(attribute='returns') is not all

- name: Wait for the node, and return it to service
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/finish.yml"

- name: Report why the work failed
  meshwork.swarm._show: *failed_work
  run_once: true
  when: __maintenance_failures | length > 0

- name: Wait until the ports and checks answer as before
  meshwork.swarm._answers:
    step: compare
    scope: "{{ __checks_scope }}"
  # Python reads the result by this name
  register: __checks_compared  # noqa: var-naming[no-role-prefix]
  run_once: true
  delegate_to: "{{ live_manager_host | default(maintenance_manager, true) }}"

- name: Send checks from other nodes
  ansible.builtin.include_role:
    name: meshwork.swarm.checks
    tasks_from: remote
  vars:
    __checks_step: compare
    __checks_errands: "{{ __checks_compared.errands }}"
  when: __checks_compared.errands | length > 0
