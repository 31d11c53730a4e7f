# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Process the nodes of one batch
  vars:
    maintenance_manager: "{{ __maintenance_batch.manager }}"
    maintenance_reason: "{{ maintenance_plan.reason }}"
    maintenance_services: "{{ maintenance_plan.services }}"
    maintenance_require_traffic: true
  block:
    - name: Take the nodes out of service
      ansible.builtin.include_tasks: main.yml
      vars:
        __maintenance_nodes: "{{ __maintenance_batch.nodes }}"
        maintenance_host: "{{ __maintenance_batch.hosts | join(', ') }}"
        maintenance_node_id: "{{ __maintenance_batch.nodes[0].node_id }}"
        maintenance_availability: "{{ __maintenance_batch.nodes[0].availability }}"
        maintenance_drain: "{{ __maintenance_batch.drain }}"
      when: __maintenance_batch.hosts | length > 0

    # a node has an overlay network only while it runs a task on it
    - name: Test the nodes of the previous batch, now that they have tasks
      ansible.builtin.include_tasks: in_service.yml
      when: inventory_hostname in __maintenance_batch.previous

    - name: Upgrade, reboot or restart the hosts
      ansible.builtin.include_tasks: work.yml
      when: inventory_hostname in __maintenance_batch.hosts

    - name: Return each node to service
      ansible.builtin.include_tasks: finish.yml
      loop: "{{ __maintenance_batch.nodes }}"
      loop_control:
        loop_var: __maintenance_returning
        label: "{{ __maintenance_returning.host }}"
      vars:
        maintenance_host: "{{ __maintenance_returning.host }}"
        maintenance_node_id: "{{ __maintenance_returning.node_id }}"
        maintenance_availability: "{{ __maintenance_returning.availability }}"
