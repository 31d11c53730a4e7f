# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# ansible-playbook -i inventory playbooks/scale.yml -e '{"scale_services": {"web": 5}}'
- name: Scale services
  hosts: "{{ query('meshwork.swarm._hosts', playbook='scale') }}"
  strategy: linear
  gather_facts: false
  become: true
  tasks:
    - name: Gather facts
      ansible.builtin.import_tasks: tasks/facts.yml

    - name: Check scale_services
      meshwork.swarm._decide:
        what: plan_scaling
      register: scale_plan
      run_once: true

    - name: Find a live manager
      ansible.builtin.include_role:
        name: meshwork.swarm.live_manager
      vars:
        live_manager_gather: [services, _ports]
        live_manager_needs: [swarm, manager]

    - name: Make the changes
      block:
        - name: Scale the services and wait for their tasks
          ansible.builtin.import_role:
            name: meshwork.swarm.services
            tasks_from: scale
            rolespec_validate: false
      always:
        - name: Release the locks
          ansible.builtin.import_tasks: tasks/unlock.yml

    - name: Show the result
      meshwork.swarm._show:
        outcome: scale_outcome
      run_once: true
