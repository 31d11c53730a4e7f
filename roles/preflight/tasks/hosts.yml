# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Read each host, and test the ports between the hosts
  # Ansible has no background tasks in check mode. These tasks only read.
  check_mode: false
  vars:
    ansible_python_interpreter: "{{ __preflight_python }}"
  block:
    - name: Read each host, and exchange test packets with the others
      meshwork.swarm.preflight_host:
        own: "{{ inventory_hostname }}"
        peers: "{{ __preflight_peers }}"
        data_path_port: "{{ preflight_data_path_port }}"
        encrypted: "{{ __preflight_encrypted }}"
        seconds: "{{ preflight_seconds }}"
        reference_clock: "{{ now().timestamp() }}"
      # the module must run on all hosts at the same time
      async: "{{ 0 if ansible_forks >= ansible_play_hosts | length else preflight_seconds | int + 60 }}"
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
      when: preflight_host.ansible_job_id is defined
