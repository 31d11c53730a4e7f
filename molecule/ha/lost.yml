# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Stop the first manager of the inventory, and replace it
  hosts: localhost
  connection: local
  gather_facts: false
  vars:
    lab: "{{ lookup('env', 'MOLECULE_PROJECT_DIRECTORY') }}/tests/lab/lab"
    lab_name: "{{ lookup('env', 'LAB_NAME') }}"
  tasks:
    - name: Stop the first manager, as in a power failure
      ansible.builtin.command:
        argv: ["{{ lab }}", --name, "{{ lab_name }}", fault, kill, node1]
      changed_when: true

    - name: Change the settings of the swarm without the first manager
      ansible.builtin.include_tasks: tasks/playbook.yml
      vars:
        playbook: site.yml
        managers: node1,node2,node3
        arguments: [-e, '{"swarm_settings": {"default_addr_pool": ["10.30.0.0/16"], "subnet_size": 24, "task_history_retention_limit": 2}}']
        # 4: a host is unreachable
        ends_with: 4

    - name: Check that the run reports the unreachable host
      ansible.builtin.assert:
        that:
          - played.stdout is search('node1 .*unreachable=1 ')
        fail_msg: "{{ played.stdout[-2000:] }}"

    - name: Read the changed setting from a manager
      ansible.builtin.command:
        argv:
          - "{{ lab }}"
          - --name
          - "{{ lab_name }}"
          - exec
          - node2
          - --
          - "docker info --format '{{ '{{' }}.Swarm.Cluster.Spec.Orchestration.TaskHistoryRetentionLimit}}'"
      register: setting
      # docker info changes nothing
      changed_when: false

    - name: Check that the setting has changed
      ansible.builtin.assert:
        that: setting.stdout == '2'
        fail_msg: "The task history limit is {{ setting.stdout }}, not 2."

    - name: Remove the lost manager from the swarm
      ansible.builtin.include_tasks: tasks/playbook.yml
      vars:
        playbook: remove_node.yml
        managers: node1,node2,node3
        arguments: [-e, removal_node=node1, -e, removal_force=true]

    - name: Promote a worker
      ansible.builtin.include_tasks: tasks/playbook.yml
      vars:
        playbook: site.yml
        managers: node2,node3,node4
        arguments: [--limit, "!node1"]
