# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# ansible-playbook -i inventory playbooks/rotate.yml -e '{"rotate_secrets": ["worker_token", "manager_token"]}'
- name: Rotate the tokens, keys and certificates of the swarm
  hosts: "{{ query('meshwork.swarm._hosts', playbook='rotate') }}"
  strategy: linear
  gather_facts: false
  become: true
  tasks:
    - name: Gather facts
      ansible.builtin.import_tasks: tasks/facts.yml

    - name: Check rotate_secrets
      meshwork.swarm._decide:
        what: plan_rotation
      register: rotate_plan
      run_once: true

    - name: Find a live manager
      ansible.builtin.include_role:
        name: meshwork.swarm.live_manager
      vars:
        live_manager_gather: []
        live_manager_needs: [swarm, manager]

    - name: Make the changes
      block:
        - name: Rotate the join tokens, the unlock key or the root CA
          meshwork.swarm.cluster:
            rotate: "{{ rotate_plan.rotate }}"
          run_once: true
          delegate_to: "{{ live_manager_host }}"
      always:
        - name: Release the locks
          ansible.builtin.import_tasks: tasks/unlock.yml

    - name: Show the result
      meshwork.swarm._show:
        outcome: rotate_outcome
      run_once: true
