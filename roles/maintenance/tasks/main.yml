# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Each task runs once, on the host of a node or on a manager. Restart Docker on the host after these tasks, then run finish.yml.
- name: Note what runs in the swarm
  meshwork.swarm._maintenance_swarm:
    step: note
    nodes: "{{ __maintenance_ids }}"
    resumed: "{{ __maintenance_resumed }}"
    storage: "{{ __maintenance_storage }}"
  register: maintenance_info
  run_once: true
  delegate_to: "{{ maintenance_manager }}"

- name: Stop if the managers would lose their majority, or if another operation is not complete
  ansible.builtin.fail:
    msg: "{{ __maintenance_refusals | join('\n') }}"
  run_once: true
  when: __maintenance_refusals | length > 0

# before the first change, so that the next run can return the node to service after an interruption
- name: Save the availability of the node, and what runs on it
  meshwork.swarm._maintenance_host:
    step: save
    node_id: "{{ __maintenance_each.node_id }}"
    availability: "{{ __maintenance_each.availability }}"
    services: "{{ maintenance_info.services }}"
    ports: "{{ maintenance_info.published }}"
  register: maintenance_saved
  changed_when: maintenance_saved.acted | default(false)
  loop: "{{ __maintenance_nodes }}"
  loop_control:
    loop_var: __maintenance_each
    label: "{{ __maintenance_each.host }}"
  run_once: true
  delegate_to: "{{ __maintenance_each.host }}"

- name: Take the node out of the edge
  ansible.builtin.import_tasks: edge.yml
  vars:
    __maintenance_edge_state: maint

- name: Take the node out of service
  block:
    - name: Keep services with their data, start the others on other nodes, and drain the node
      meshwork.swarm.nodes:
        nodes: "{{ __maintenance_nodes | meshwork.swarm._leaving(maintenance_drain | bool) }}"
        _storage: "{{ __maintenance_storage }}"
        wait_timeout: "{{ maintenance_wait_timeout }}"
      run_once: true
      delegate_to: "{{ maintenance_manager }}"

    - name: Wait until the services run their tasks on other nodes
      meshwork.swarm._maintenance_swarm:
        step: services
        notes: ["{{ maintenance_info.services }}"]
        storage: "{{ __maintenance_storage }}"
        seconds: "{{ maintenance_wait_timeout }}"
      register: maintenance_info
      run_once: true
      delegate_to: "{{ maintenance_manager }}"

    # a manager can have failed during the drain
    - name: Stop if tasks are missing, or if the managers would lose their majority
      ansible.builtin.fail:
        msg: "{{ __maintenance_refusals | join('; ') }}"
      run_once: true
      when: __maintenance_refusals | length > 0
  rescue:
    - name: Return the node to service
      ansible.builtin.include_tasks: restore.yml

    - name: Report why the node cannot be drained
      ansible.builtin.fail:
        msg: >-
          {{ maintenance_host }}: Docker was not restarted, because the tasks of this node do not run on other nodes
          ({{ ansible_failed_result.msg | default('') }}). The node has its availability {{ __maintenance_nodes[0].availability }} again.
          Add capacity to the other nodes, and run again. With engine_restart: direct, the role engine does not drain nodes.
      run_once: true

- name: Read the unlock key
  ansible.builtin.import_tasks: key.yml
  when: maintenance_info.nodes | selectattr('id', 'in', __maintenance_ids) | selectattr('role', 'equalto', 'manager') | length > 0
