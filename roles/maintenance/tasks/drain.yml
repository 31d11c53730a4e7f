# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Leaves the reason of a failure in `maintenance_undrained`, so that main.yml can return the node to service.
- name: Take the node out of service
  block:
    - name: Choose the availability of the node
      meshwork.swarm._decide:
        what: choose_leaving_availability
      register: __maintenance_leaving
      run_once: true

    - name: Keep services with their data, start the others on other nodes, and drain the node
      meshwork.swarm.nodes:
        nodes: "{{ __maintenance_leaving.nodes }}"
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

    # a manager can fail during the drain
    - name: Stop if tasks are missing, or if the managers would lose their majority
      meshwork.swarm._decide:
        what: check_after_drain
      run_once: true

    - name: Record that the node is out of service
      ansible.builtin.set_fact:
        maintenance_undrained: ""
      run_once: true
  rescue:
    - name: Record why the node cannot be drained
      ansible.builtin.set_fact:
        maintenance_undrained: "{{ ansible_failed_result.msg | default(ansible_failed_task.name, true) }}"
      run_once: true
