# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# An interrupted run has restarted this manager, and its unlock key was only in the memory of that run.
- name: Read the unlock key of a manager that is still locked
  ansible.builtin.include_tasks: key.yml
  when:
    - not __maintenance_key
    - hostvars[maintenance_host].live_manager_info.membership.state | default('') == 'locked'

- name: Wait until the node is back in the swarm
  block:
    - name: Wait until the managers report the node as ready
      ansible.builtin.include_tasks: ready.yml
      vars:
        __maintenance_wait: "{{ [maintenance_wait_timeout | int, 60] | min }}"
  rescue:
    # If a node registers just when its heartbeats expire, the managers can store that it is down after they have stored that it is ready.
    # They keep this state until the node registers again (swarmkit manager/dispatcher/dispatcher.go).
    - name: Restart Docker again if the managers have missed the return of the node
      ansible.builtin.systemd_service:
        name: docker
        state: restarted
      run_once: true
      delegate_to: "{{ maintenance_host }}"
      when: __maintenance_node.state == 'down'

    - name: Wait again until the managers report the node as ready
      ansible.builtin.include_tasks: ready.yml
      vars:
        __maintenance_wait: "{{ maintenance_wait_timeout }}"
  always:
    - name: Clear the unlock key from memory
      ansible.builtin.set_fact:
        maintenance_key: {}
      no_log: true
      run_once: true

- name: Wait until the routing mesh of the node answers
  ansible.builtin.import_tasks: traffic.yml

- name: Return the node to the edge
  ansible.builtin.import_tasks: edge.yml
  vars:
    __maintenance_edge_state: ready

- name: Restore the availability of the node
  ansible.builtin.include_tasks: restore.yml
  when: maintenance_availability | length > 0

- name: Wait until the services run all their tasks
  ansible.builtin.include_tasks: services.yml
