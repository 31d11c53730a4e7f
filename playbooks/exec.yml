# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# ansible-playbook -i inventory.yml meshwork.swarm.exec -e exec_service=db -e "exec_command='psql -U postgres -l'"
- name: Run a command in a service
  hosts: "{{ query('meshwork.swarm._hosts', playbook='exec') }}"
  strategy: linear
  gather_facts: false
  become: false
  tasks:
    - name: Gather facts
      ansible.builtin.import_tasks: tasks/facts.yml

    - name: Find the tasks
      meshwork.swarm._exec:
      register: __exec_as_user

    - name: Find them as root if the user is not in the group docker
      meshwork.swarm._exec:
      become: true
      register: __exec_as_root
      when: __exec_as_user.denied is defined

    - name: Choose a task
      meshwork.swarm._decide:
        what: choose_exec_task
      register: __exec_choice
      run_once: true

    - name: Run the command
      meshwork.swarm._exec:
        container: "{{ __exec_choice.task.container }}"
      become: "{{ __exec_choice.task.become }}"
      when: inventory_hostname == __exec_choice.task.host
