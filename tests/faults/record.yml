# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The playbooks doctor and mend in one run, with one diagnosis for both.
- name: Diagnose a fault, and repair it
  hosts: "{{ query('meshwork.swarm._hosts') }}"
  gather_facts: false
  become: true
  tasks:
    - name: Run the doctor
      ansible.builtin.include_role:
        name: meshwork.swarm.doctor
      vars:
        doctor_fail: false
        doctor_report_path: "{{ fault_report_path }}"

    - name: Save what the hosts have read, for `fault_matrix.py --replay`
      ansible.builtin.copy:
        content: "{{ dict(groups.swarm | zip(evidence | zip(counted))) | to_json }}"
        dest: "{{ fault_evidence_path }}"
        mode: "0600"
      vars:
        evidence: "{{ groups.swarm | map('extract', hostvars, 'doctor_evidence') }}"
        counted: "{{ groups.swarm | map('extract', hostvars) | map(attribute='__doctor_counted', default={}) }}"
      delegate_to: localhost
      become: false
      run_once: true
      when: doctor_diagnosis.findings | length > 0 or lookup('ansible.builtin.env', 'FAULT_KEEPS_EVIDENCE') == 'true'

    - name: Run the repairs if the doctor has found the fault, and nothing else
      ansible.builtin.include_role:
        name: meshwork.swarm.mend
        tasks_from: apply
      vars:
        # as in the command that the doctor has printed
        mend_allow_interruption: "{{ 'swarm_allow_interruption=true' in doctor_diagnosis.findings | map(attribute='commands') | to_json }}"
      when:
        - fault_mend | length > 0
        - doctor_diagnosis.findings | map(attribute='id') | symmetric_difference(fault_mend) | length == 0
        - doctor_diagnosis.findings | selectattr('repair') | length > 0
