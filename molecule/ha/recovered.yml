# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Stop one of two managers, and recover the swarm from the lost majority
  hosts: localhost
  connection: local
  gather_facts: false
  vars:
    lab: "{{ lookup('env', 'MOLECULE_PROJECT_DIRECTORY') }}/tests/lab/lab"
    lab_name: "{{ lookup('env', 'LAB_NAME') }}"
  tasks:
    - name: Stop one manager, as in a power failure
      ansible.builtin.command:
        argv: ["{{ lab }}", --name, "{{ lab_name }}", fault, kill, node5]
      changed_when: true

    - name: Wait until the other manager has no leader
      ansible.builtin.command:
        argv: ["{{ lab }}", --name, "{{ lab_name }}", exec, node1, --, docker node ls]
      register: listed
      # at first, the request can also end with its deadline
      until: listed is success
      failed_when: "'does not have a leader' not in listed.stderr ~ listed.stdout"
      retries: 30
      delay: 2
      # docker node ls changes nothing
      changed_when: false

    - name: Force a new cluster on the remaining manager
      ansible.builtin.include_tasks: tasks/playbook.yml
      vars:
        playbook: recover.yml
        managers: node1,node5
        arguments: [-e, recover_node=node1, -e, recover_confirmation='force a new cluster', -e, '{"recover_remove": ["node5"]}']

    - name: Add two managers
      ansible.builtin.include_tasks: tasks/playbook.yml
      vars:
        playbook: site.yml
        managers: node1,node2,node3
        arguments: [--limit, "!node5"]
