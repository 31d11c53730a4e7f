# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Run the doctor
  ansible.builtin.import_playbook: ../../playbooks/doctor.yml

- name: Save the evidence for `fault_matrix.py --replay`
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Write what the hosts have read
      ansible.builtin.copy:
        content: "{{ dict(groups.swarm | zip(evidence | zip(counted))) | to_json }}"
        dest: "{{ fault_evidence_path }}"
        mode: "0600"
      vars:
        evidence: "{{ groups.swarm | map('extract', hostvars, 'doctor_evidence') }}"
        counted: "{{ groups.swarm | map('extract', hostvars) | map(attribute='__doctor_counted', default={}) }}"
