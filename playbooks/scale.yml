# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# ansible-playbook -i inventory playbooks/scale.yml -e '{"scale_services": {"web": 5}}'
- name: Scale services
  hosts: "{{ query('meshwork.swarm._hosts') }}"
  strategy: linear
  gather_facts: false
  become: true
  tasks:
    - name: Check that services are given
      ansible.builtin.assert:
        that: scale_services | default([]) | length > 0
        fail_msg: >-
          scale_services: no services are given. Set the services and their replicas, for example -e '{"scale_services": {"web": 5}}'.
        quiet: true
      run_once: true

    - name: Find a live manager
      ansible.builtin.include_role:
        name: meshwork.swarm.live_manager
      vars:
        live_manager_gather: []
        live_manager_needs: [swarm, manager]

    - name: Scale the services and wait for their tasks
      meshwork.swarm.services:
        services: "{{ scale_services | dict2items(key_name='name', value_name='replicas') }}"
        wait_timeout: "{{ services_wait_timeout | default(300) }}"
      run_once: true
      delegate_to: "{{ live_manager_host }}"
