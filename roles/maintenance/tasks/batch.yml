# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Process the nodes of one batch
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
  block:
    - name: Take the nodes out of service
      ansible.builtin.include_tasks: main.yml
      when: __maintenance_batch.hosts | length > 0

    # a node has an overlay network only while it runs a task on it
    - name: Test the nodes of the previous batch, now that they have tasks
      ansible.builtin.include_tasks: overlays.yml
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
        - name: Record why the work has failed
          ansible.builtin.set_fact:
            maintenance_failure:
              text: "{{ inventory_hostname }}: {{ ansible_failed_result.msg | default(ansible_failed_task.name) }}"
              returns: "{{ __maintenance_returns_after_failure | default(false) }}"

    - name: Stop if a host no longer answers
      ansible.builtin.fail:
        msg: "{{ __maintenance_lost | join(', ') }}: Ansible has lost this host, so its node stays out of service. Run again when it answers."
      run_once: true
      when: __maintenance_lost | length > 0

    - name: Return the nodes to service
      ansible.builtin.include_tasks: finish.yml
      when: __maintenance_failures | map(attribute='returns') is all

    - name: Report why the work has failed
      ansible.builtin.fail:
        msg: "{{ __maintenance_failures | map(attribute='text') | join('\n') }}"
      run_once: true
      when: __maintenance_failures | length > 0
