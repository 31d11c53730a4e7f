# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Remove the lab
  hosts: localhost
  connection: local
  gather_facts: false
  tasks:
    - name: Stop and remove the virtual machines
      ansible.builtin.command:
        argv:
          - "{{ lookup('env', 'MOLECULE_PROJECT_DIRECTORY') }}/tests/lab/lab"
          - --name
          - "{{ lookup('env', 'LAB_NAME') }}"
          - down
      changed_when: true
