---
- name: "{{ __move_volume_next.step.title }}"
  meshwork.swarm._data_node:
    _phase: run_data_step
  register: __move_volume_done
  delegate_to: "{{ __move_volume_next.step.host }}"
  run_once: true
  when: __move_volume_next.step.tasks == 'read_node'

- name: Continue
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/next.yml"
