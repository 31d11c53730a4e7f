---
- name: "{{ __move_volume_next.step.title }}"
  meshwork.swarm._show:
    msg: "{{ __move_volume_next.step.options.msg | default([]) }}"
    result: "{{ __move_volume_next.step.options.result | default([]) }}"
    omitted: "{{ __move_volume_next.step.options.omitted | default([]) }}"
    next: "{{ __move_volume_next.step.options.next | default([]) }}"
  register: __move_volume_done
  run_once: true
  when: __move_volume_next.step.tasks == 'show'
  changed_when: __move_volume_next.step.changes

- name: Continue
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/next.yml"
