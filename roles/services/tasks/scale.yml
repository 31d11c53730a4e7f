# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The playbook scale. The role live_manager read the services.
- name: Scale the services, and compare the swarm with its state before
  vars:
    __services_current: >-
      {{ hostvars[live_manager_host].live_manager_info.services | default([]) | selectattr('replicas', 'defined')
      | items2dict(key_name='name', value_name='replicas') }}
    __services_requested: "{{ scale_plan.services | items2dict(key_name='name', value_name='replicas') }}"
    __services_differ: "{{ __services_current | combine(__services_requested) != __services_current }}"
  block:
    - name: Record the baseline of the ports and checks
      ansible.builtin.include_role:
        name: meshwork.swarm.checks
        tasks_from: note
      when: __services_differ

    - name: Find the nodes with the volumes of stopped services
      meshwork.swarm._decide:
        what: find_scaled_volumes
      register: __services_volumes
      run_once: true

    - name: Scale the services and wait for their tasks
      meshwork.swarm.services:
        services: "{{ scale_plan.services }}"
        _backups: "{{ scale_plan._backups | default(omit) }}"
        _volume_nodes: "{{ __services_volumes._volume_nodes | default(omit) }}"
        _timeout_name: services_wait_timeout
        # as in a deploy, a rollback can take the lock during the wait, and a failing service that keeps its number is not waited for
        _unready: "{{ __services_requested | list }}"
        wait_timeout: "{{ scale_plan.wait_timeout }}"
      run_once: true
      delegate_to: "{{ live_manager_host }}"

    - name: Compare the ports and checks
      ansible.builtin.include_role:
        name: meshwork.swarm.checks
        tasks_from: compare
      when: __services_differ
