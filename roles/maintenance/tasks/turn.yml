# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The turn of one node, or of a batch of workers. Only the work includes further files.
# An operation runs all parts. main.yml and finish.yml run those before and after the tasks of a user.
- name: Take the node out of service
  when: "'leave' in __maintenance_parts"
  block:
    - name: Note what runs on the node
      ansible.builtin.include_tasks: save.yml

    - name: Take the node out of the edge
      ansible.builtin.include_tasks: edge_hosts.yml
      vars:
        __maintenance_edge_state: maint
      run_once: true
      when: maintenance_edge_hosts | length > 0

    - name: Drain the node
      ansible.builtin.include_tasks: drain.yml

    - name: Read the unlock key
      ansible.builtin.include_tasks: key.yml
      when:
        - not __maintenance_stays
        - maintenance_info.nodes | selectattr('id', 'in', __maintenance_ids) | selectattr('role', 'equalto', 'manager') | length > 0

- name: Do the work of the operation
  when: "'work' in __maintenance_parts and not __maintenance_stays"
  block:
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
      meshwork.swarm._fail:
        msg: "{{ __maintenance_lost | join(', ') }}: Ansible has lost this host, so its node stays out of service. Run again when it answers."
      run_once: true
      when: __maintenance_lost | length > 0

    - name: Stop if the work has failed, and the node must stay out of service
      meshwork.swarm._fail: &failed_work
        msg: "{{ __maintenance_failures | map(attribute='text') | join('\n') }}"
      run_once: true
      when: __maintenance_failures | map(attribute='returns') is not all

- name: Wait until the node is back in the swarm
  when: "'rejoin' in __maintenance_parts and not __maintenance_stays"
  block:
    # An interrupted run has restarted this manager, and its unlock key was only in the memory of that run.
    - name: Read the unlock key of a manager that is still locked
      ansible.builtin.include_tasks: key.yml
      when:
        - not __maintenance_key
        - hostvars[__maintenance_nodes[0].host].live_manager_info.membership.state | default('') == 'locked'

    - name: Unlock the node, and wait until it is ready
      ansible.builtin.include_tasks: ready.yml

    - name: Give the node more time
      ansible.builtin.include_tasks: late.yml
      when: maintenance_info.problems | length > 0
  always:
    - name: Clear the unlock key from memory
      ansible.builtin.set_fact:
        maintenance_key: {}
      no_log: true
      run_once: true

- name: Return the node to service
  when: "'return' in __maintenance_parts or __maintenance_stays"
  block:
    - name: Wait for its routing mesh and its overlay networks
      ansible.builtin.include_tasks: mesh.yml

    - name: Return the node to the edge
      ansible.builtin.include_tasks: edge_hosts.yml
      vars:
        __maintenance_edge_state: ready
      run_once: true
      when: maintenance_edge_hosts | length > 0

    - name: Restore its availability, and wait for all that ran
      ansible.builtin.include_tasks: resume.yml

    - name: Report why the node cannot be drained
      meshwork.swarm._fail:
        msg: >-
          {{ maintenance_host }}: Docker was not restarted, because the tasks of this node do not run on other nodes
          ({{ maintenance_undrained }}). The node has its availability {{ __maintenance_nodes[0].availability }} again.
          Add capacity to the other nodes, and run again. With engine_restart: direct, the role engine does not drain nodes.
      run_once: true
      when: __maintenance_stays

- name: Check the node
  when: "'check' in __maintenance_parts"
  block:
    - name: Stop if something that ran before is not back
      meshwork.swarm._fail:
        msg: >-
          {{ maintenance_host }}: the node is in service again, but {{ __maintenance_missing | join('; ') }}. This ran before, so no further node was changed.
          Run the playbook doctor, correct the cause, and run again. To continue without it, delete /var/lib/meshwork-swarm/running on {{ maintenance_host }}.
      run_once: true
      when: __maintenance_missing | length > 0

    - name: Wait until the listed services run all their tasks
      meshwork.swarm.services:
        services: "{{ maintenance_services }}"
        only_possible: true
        wait_timeout: "{{ maintenance_wait_timeout }}"
      run_once: true
      delegate_to: "{{ maintenance_manager }}"
      when: maintenance_services | length > 0

- name: Compare all nodes before the next one goes
  when: "'compare' in __maintenance_parts"
  block:
    - name: Report why the work has failed
      meshwork.swarm._fail: *failed_work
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
        tasks_from: errands
      vars:
        __checks_step: compare
        __checks_errands: "{{ __checks_compared.errands }}"
      when: __checks_compared.errands | length > 0
