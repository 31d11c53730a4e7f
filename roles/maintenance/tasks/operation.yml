# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The driver of all operations that take nodes away. `__maintenance_operation` names the decision that plans it, see maintenance_role/turns.py.
- name: Take the nodes out of service in turn, and stop at the first failure
  any_errors_fatal: true
  vars:
    __checks_scope: operation
  block:
    - name: Record the running services and containers
      ansible.builtin.import_tasks: "{{ role_path }}/tasks/baseline.yml"

    - name: Plan the order of the nodes
      meshwork.swarm._decide:
        what: "{{ __maintenance_operation }}"
      register: maintenance_plan
      run_once: true

    - name: Show the plan
      ansible.builtin.import_tasks: "{{ role_path }}/tasks/show.yml"
      vars:
        __maintenance_plan: "{{ maintenance_plan }}"

    - name: Delete an outdated saved availability
      meshwork.swarm._maintenance_host:
        step: forget
      register: maintenance_forgotten
      changed_when: maintenance_forgotten.acted | default(false)
      when: inventory_hostname in maintenance_plan.outdated

    - name: Update the guard before the Engine changes
      ansible.builtin.include_tasks: guard.yml
      when: inventory_hostname in maintenance_plan.guards

    - name: Record the baseline of the ports and checks
      ansible.builtin.include_role:
        name: meshwork.swarm.checks
        tasks_from: note
      when: maintenance_plan.steps | length > 0

    - name: Process one batch
      ansible.builtin.include_tasks: turn.yml
      vars:
        __maintenance_nodes: "{{ __maintenance_batch.nodes }}"
        __maintenance_resumed: "{{ maintenance_plan.resumed }}"
        __maintenance_allowed: "{{ maintenance_plan.allow_interruption }}"
        maintenance_host: "{{ __maintenance_batch.nodes | map(attribute='host') | join(', ') }}"
        maintenance_manager: "{{ __maintenance_batch.manager }}"
        maintenance_reason: "{{ __maintenance_batch.reason }}"
        maintenance_drain: "{{ __maintenance_batch.drain }}"
        maintenance_wait_timeout: "{{ maintenance_plan.wait_timeout }}"
        maintenance_require_traffic: "{{ maintenance_plan.require_traffic }}"
        __maintenance_failures: "{{ __maintenance_batch.hosts | map('extract', hostvars, 'maintenance_failure') | select }}"
        __maintenance_lost: "{{ __maintenance_batch.hosts | difference(ansible_play_hosts) }}"
      loop: "{{ maintenance_plan.steps }}"
      loop_control:
        loop_var: __maintenance_batch
        label: "{{ __maintenance_batch.hosts }}"

    - name: Spread the tasks evenly again
      ansible.builtin.include_role:
        name: meshwork.swarm.rebalance
        tasks_from: spread
      when: maintenance_plan.rebalance

    - name: Compare the swarm with its state before the run
      ansible.builtin.include_tasks: compare.yml
      vars:
        __maintenance_compared: "{{ maintenance_plan.members }}"
        maintenance_wait_timeout: "{{ maintenance_plan.wait_timeout }}"
        maintenance_require_traffic: "{{ maintenance_plan.require_traffic }}"
      when: maintenance_plan.steps | length > 0
