# SPDX-License-Identifier: GPL-3.0-or-later
---
# ansible-playbook -i inventory meshwork.swarm.status
- name: Show the status of the swarm
  hosts: "{{ query('meshwork.swarm._hosts', 'managers_first', playbook='status') }}"
  strategy: linear
  gather_facts: false
  become: false
  tasks:
    - name: Gather facts
      ansible.builtin.import_tasks: tasks/facts.yml

    - name: Read the hosts
      meshwork.swarm._status:
      become: true
      register: __status_as_root

    - name: Read them without sudo if it is not allowed
      meshwork.swarm._status:
      register: __status_as_user
      when: __status_as_root.status is not defined and __status_as_root.is_down is not defined

    - name: Choose a manager
      meshwork.swarm._status:
        step: choose
      register: __status_choice
      run_once: true

    - name: Send the checks
      ansible.builtin.import_role:
        name: meshwork.swarm.checks
        tasks_from: read
        rolespec_validate: false
      become: "{{ __status_choice.has_become }}"
      vars:
        live_manager_host: "{{ __status_choice.manager }}"

    - name: Show the status
      meshwork.swarm._status:
        step: show
      become: "{{ __status_choice.has_become }}"
      run_once: true
      delegate_to: "{{ __status_choice.manager }}"
