# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Record which ports of the services answer
  ansible.builtin.import_role:
    name: meshwork.swarm.checks
    tasks_from: note

- name: Deploy and check the release
  block:
    - name: Create, update or remove services
      meshwork.swarm._phases:
        phases: [secrets, configs, services]
      register: __services_result
      run_once: true
      delegate_to: "{{ services_manager }}"

    - name: Remove secrets and configs, and their old objects
      meshwork.swarm._phases:
        phases: [old_secrets, old_configs, absent_secrets, absent_configs]
      run_once: true
      delegate_to: "{{ services_manager }}"

    - name: Check the updated services
      ansible.builtin.include_tasks: finish.yml
      when: __services_result._release is defined or __live_manager_hosts.hosts.new_udp_ports | default([]) | length > 0
  always:
    - name: Update the edge after a failure
      ansible.builtin.include_role:
        name: meshwork.swarm.edge
        tasks_from: follow
        apply:
          tags: [always]
      when: __edge_has_changed is defined and inventory_hostname not in ansible_play_hosts
