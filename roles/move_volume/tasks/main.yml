---
- name: Find a live manager
  ansible.builtin.include_role:
    name: meshwork.swarm.live_manager
  vars:
    live_manager_gather: [nodes]
    live_manager_needs: [swarm, manager]

- name: Lock the swarm, and read the history
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/history.yml"

- name: Check the variables
  meshwork.swarm._decide:
    what: begin_move
  register: __move_volume_next
  run_once: true

- name: Move the service
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/next.yml"
