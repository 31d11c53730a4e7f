---
- name: Run a step whose failure the next steps answer
  when: __move_volume_next.step.tasks == 'node' and inventory_hostname == __move_volume_next.caller
  block:
    - name: "{{ __move_volume_next.step.title }}"
      meshwork.swarm._data_node:
        _phase: run_data_step
      register: __move_volume_done
      delegate_to: "{{ __move_volume_next.step.host }}"
      changed_when: __move_volume_next.step.changes and __move_volume_done is changed
  rescue:
    - name: Record that the step has failed
      ansible.builtin.set_fact:
        __move_volume_done: "{{ ansible_failed_result | combine({'failed': true}) }}"

- name: Continue
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/next.yml"
