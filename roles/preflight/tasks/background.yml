# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Read each host, and test the ports between the hosts
  # Ansible has no background tasks in check mode. These tasks only read.
  check_mode: false
  vars:
    ansible_python_interpreter: "{{ live_manager_info._python | default(__preflight_python) }}"
    __preflight_python: >-
      {{ hostvars[inventory_hostname].ansible_python_interpreter | default(ansible_facts.discovered_interpreter_python) | default('/usr/bin/python3') }}
  block:
    - name: Read each host, and exchange test packets with the others
      meshwork.swarm._preflight_host:
        _phase: exchange_test_packets
      async: "{{ preflight_seconds | int + 60 }}"
      poll: 0
      register: preflight_host
      # Ansible reports the start of a background task as a change
      changed_when: false

    - name: Wait for the results of the hosts
      ansible.builtin.async_status:
        jid: "{{ preflight_host.ansible_job_id }}"
      register: preflight_job
      until: preflight_job is finished
      retries: "{{ preflight_seconds | int }}"
      delay: 3
