# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Only Ansible can resolve groups, templates and the vault. So inventory.py runs this playbook.
- name: Keep the run on the containers
  ansible.builtin.import_playbook: ../isolate.yml

- name: Write what the inventory defines for each node
  hosts: all
  gather_facts: false
  vars:
    test_managers_group: "{{ cluster_managers_group | default(swarm_managers_group) | default('swarm_managers') }}"
    test_managers: "{{ groups[test_managers_group] }}"
    test_workers: "{{ groups[swarm_workers_group | default('swarm_workers')] | default([]) }}"
    test_services: "{{ services_list | default(swarm_services) | default([], true) }}"
    test_stacks: "{{ stacks_list | default(swarm_stacks) | default([], true) }}"
    test_containers: "{{ containers_list | default(swarm_containers) | default([], true) }}"
    # the other options can have secrets
    test_keys: [name, state, mode, replicas, publish, networks, endpoint_mode]
    test_node:
      role: "{{ nodes_role | default('manager' if inventory_hostname in test_managers else 'worker', true) }}"
      availability: "{{ nodes_availability | default(swarm_availability) | default('active', true) }}"
      firewall: "{{ swarm_firewall_state | default(firewall_state) | default('present') != 'absent' }}"
      blocks_others: "{{ firewall_block_others | default(true) | bool }}"
      limits: "{{ firewall_published | default(swarm_published) | default([], true) }}"
      data_path_port: "{{ (cluster_settings | default(swarm_settings)).data_path_port | default(4789, true) }}"
      ingress: "{{ ingress_network | default(swarm_ingress) | default({}, true) }}"
      networks: "{{ networks_list | default(swarm_networks) | default([], true) }}"
      services: "{{ test_services | map('dict2items') | map('selectattr', 'key', 'in', test_keys) | map('items2dict') }}"
      stacks: "{{ test_stacks | map('dict2items') | map('selectattr', 'key', 'in', test_keys) | map('items2dict') }}"
      containers: "{{ test_containers | map('dict2items') | map('selectattr', 'key', 'in', test_keys) | map('items2dict') }}"
      compose: "{{ query('meshwork.swarm._stack_objects') if test_stacks and inventory_hostname in test_managers else [] }}"
  tasks:
    - name: Write the file of the node
      ansible.builtin.copy:
        content: "{{ test_node | to_json }}"
        dest: "{{ test_folder }}/{{ inventory_hostname }}.json"
        mode: "0600"
      when: inventory_hostname in groups[swarm_group | default('swarm')] | default(test_managers + test_workers)
      delegate_to: localhost
      vars:
        ansible_connection: local
        ansible_become: false
        ansible_python_interpreter: "{{ ansible_playbook_python }}"
