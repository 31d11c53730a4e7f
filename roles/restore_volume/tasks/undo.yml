---
- name: Find a live manager
  ansible.builtin.include_role:
    name: meshwork.swarm.live_manager
  vars:
    live_manager_gather: [nodes]
    live_manager_needs: [swarm, manager]
    __live_manager_may_be_lost: "{{ restore_volume_node not in ['', inventory_hostname] }}"

- name: Lock the swarm, and read the history
  ansible.builtin.import_role:
    name: meshwork.swarm.move_volume
    tasks_from: history

- name: Check the variables  # noqa: var-naming[no-role-prefix]
  meshwork.swarm._decide:
    what: begin_undo
  register: __move_volume_next
  run_once: true

- name: Return to the data that a restore has replaced
  ansible.builtin.import_role:
    name: meshwork.swarm.move_volume
    tasks_from: next
