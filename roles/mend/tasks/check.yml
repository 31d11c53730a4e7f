---
- name: Find the remaining problems
  ansible.builtin.include_role:
    name: meshwork.swarm.doctor
  vars:
    doctor_fail: false
    doctor_report_path: ""
    doctor_junit_path: ""
    doctor_metrics_path: ""

- name: Test the swarm again
  ansible.builtin.include_tasks: test.yml
