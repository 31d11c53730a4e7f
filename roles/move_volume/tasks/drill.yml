# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Ansible prints three lines for each include, so the usual steps of a drill are imports. Each runs only if it is the next one.
- name: Run the usual steps
  vars:
    __move_volume_imports: true
  block:
    - name: Begin
      ansible.builtin.import_tasks: "{{ role_path }}/tasks/next.yml"

    - name: Find the service
      ansible.builtin.import_tasks: "{{ role_path }}/tasks/read_manager.yml"

    - name: Choose the data
      ansible.builtin.import_tasks: "{{ role_path }}/tasks/read_node.yml"

    - name: Show the plan
      ansible.builtin.import_tasks: "{{ role_path }}/tasks/show.yml"

    - name: Remove the task of an interrupted run
      ansible.builtin.import_tasks: "{{ role_path }}/tasks/manager.yml"

    - name: Create the volumes
      ansible.builtin.import_tasks: "{{ role_path }}/tasks/manager.yml"

    - name: Prepare the data
      ansible.builtin.import_tasks: "{{ role_path }}/tasks/node.yml"

    - name: Start the temporary task
      ansible.builtin.import_tasks: "{{ role_path }}/tasks/manager.yml"

    - name: Check the data
      ansible.builtin.import_tasks: "{{ role_path }}/tasks/node.yml"

    - name: Remove the temporary task
      ansible.builtin.import_tasks: "{{ role_path }}/tasks/manager.yml"

    - name: Remove the download
      ansible.builtin.import_tasks: "{{ role_path }}/tasks/node.yml"

- name: Show the result, or include the steps that are left
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/show.yml"
