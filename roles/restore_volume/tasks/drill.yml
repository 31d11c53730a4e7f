---
- name: Find a live manager
  ansible.builtin.include_role:
    name: meshwork.swarm.live_manager
  vars:
    live_manager_gather: [nodes]
    live_manager_needs: [swarm, manager]

- name: Check the variables  # noqa: var-naming[no-role-prefix]
  meshwork.swarm._decide:
    what: begin_drill
  register: __move_volume_next
  run_once: true

- name: Restore the snapshot beside the data
  ansible.builtin.import_role:
    name: meshwork.swarm.move_volume
    tasks_from: drill
