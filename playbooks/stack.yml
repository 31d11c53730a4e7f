# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# ansible-playbook -i inventory playbooks/stack.yml -e stack=shop -e file=compose.yml
- name: Deploy a Compose file
  hosts: "{{ query('meshwork.swarm._hosts') }}"
  strategy: linear
  gather_facts: false
  become: true
  vars:
    __stacks:
      - "{{ {'name': stack, 'files': file | split(',')} | combine(stack_options | default({})) }}"
  tasks:
    - name: Check that the stack and its file are given
      ansible.builtin.assert:
        that: stack is defined and file is defined
        fail_msg: "stack and file are required. Set both, for example -e stack=shop -e file=compose.yml. Separate several files with commas."
        quiet: true
      run_once: true

    - name: Find a live manager
      ansible.builtin.include_role:
        name: meshwork.swarm.live_manager
      vars:
        live_manager_gather: []
        live_manager_needs: [swarm, manager]

    - name: Pull or copy the images
      ansible.builtin.include_role:
        name: meshwork.swarm.images
      vars:
        images_services: []
        images_stacks: "{{ __stacks }}"
      when: swarm_images is defined

    - name: Deploy the stack, also if --limit excludes the live manager
      meshwork.swarm.stacks:
        _phase: stack
      vars:
        stacks_list: "{{ __stacks }}"
      run_once: true
      delegate_to: "{{ stacks_manager | default(live_manager_host) }}"
