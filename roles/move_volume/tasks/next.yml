---
# plugin_utils/_roles/move_volume_role/switches.py knows the order. The file of each step ends with these tasks again.
- name: Choose the next step
  meshwork.swarm._decide:
    what: choose_data_step
  register: __move_volume_next
  run_once: true

# one host runs the steps: after the rescue of a task with run_once, Ansible would count the other hosts as failed
- name: Run the step
  ansible.builtin.include_tasks: "{{ __move_volume_next.step.tasks }}.yml"
  when:
    - __move_volume_next.step.tasks | length > 0
    - inventory_hostname == __move_volume_next.caller
    - __move_volume_imports is undefined
