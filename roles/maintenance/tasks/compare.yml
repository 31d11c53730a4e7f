# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Fails if something is worse than in the baselines of baseline.yml and the role checks.
# `__maintenance_compared` has the availability of the node of each host to compare.
- name: Wait until the services run their tasks with their data
  meshwork.swarm._maintenance_swarm:
    step: services
    notes: ["{{ __maintenance_remaining | default(maintenance_before.services) }}"]
    storage: "{{ __maintenance_storage }}"
    seconds: "{{ maintenance_wait_timeout }}"
  register: maintenance_running
  run_once: true
  delegate_to: "{{ __checks_manager | default(live_manager_host) }}"

- name: Remove the temporary constraints that an interrupted run left
  meshwork.swarm.nodes:
    nodes: []
  run_once: true
  delegate_to: "{{ __checks_manager | default(live_manager_host) }}"
  when: maintenance_running.held

- name: Wait until the standalone containers run
  meshwork.swarm._maintenance_host:
    step: back
    containers: "{{ maintenance_found.containers }}"
    availability: "{{ __maintenance_compared[inventory_hostname] }}"
    seconds: "{{ maintenance_wait_timeout }}"
  register: maintenance_containers
  when: inventory_hostname in __maintenance_compared and maintenance_found.containers | length > 0

- name: Fail if the swarm is worse than before
  meshwork.swarm._show:
    error: "{{ __maintenance_worse | join('; ') }}. This ran before, and the plan has not named it. Run the playbook doctor, which finds the cause."
  vars:
    __maintenance_worse: >-
      {{ maintenance_running.problems + maintenance_containers.problems | default([]) | map('regex_replace', '^', inventory_hostname ~ ': ') }}
  when: __maintenance_worse | length > 0

- name: Test the nodes, now that they have tasks
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/overlays.yml"
  when: inventory_hostname in __maintenance_compared and __maintenance_tests_overlays | default(true)

- name: Compare the ports and checks on all nodes
  ansible.builtin.include_role:
    name: meshwork.swarm.checks
    tasks_from: compare
