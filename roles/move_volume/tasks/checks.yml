---
- name: Send the checks
  block:
    - name: "{{ __move_volume_next.step.title }}"
      ansible.builtin.include_role:
        name: meshwork.swarm.checks
        tasks_from: "{{ __move_volume_next.step.options.step }}"

    - name: Record that the checks have passed
      ansible.builtin.set_fact:
        __move_volume_done: {}
      run_once: true
  rescue:
    - name: Record that a check has failed
      ansible.builtin.set_fact:
        __move_volume_done:
          failed: true
          msg: "{{ ansible_failed_result.msg | default('') }}"
          failed_before: "{{ ansible_failed_result.failed_before | default(false) }}"
      run_once: true

- name: Continue
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/next.yml"
