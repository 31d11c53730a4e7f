# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Start the lab
  hosts: localhost
  connection: local
  gather_facts: false
  vars:
    nics: "{{ lookup('env', 'LAB_NICS') }}"
  tasks:
    - name: Start the virtual machines
      ansible.builtin.command: >-
        {{ lookup('env', 'MOLECULE_PROJECT_DIRECTORY') | quote }}/tests/lab/lab
        --name {{ lookup('env', 'LAB_NAME') | quote }}
        up --nodes {{ lookup('env', 'LAB_NODES') }}
        {% if nics %} --nics {{ nics }} {% endif %}
      register: lab
      changed_when: "' up after ' in lab.stdout"
