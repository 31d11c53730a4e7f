---
# The playbook site includes this for a backup with restore_on_create. It has locked the swarm.
- name: Read the earlier restores and moves  # noqa: var-naming[no-role-prefix]
  meshwork.swarm._data_node:
    step: read
  register: __move_volume_stored

- name: Check the variables  # noqa: var-naming[no-role-prefix]
  meshwork.swarm._decide:
    what: begin_restore
  register: __move_volume_next
  run_once: true

- name: Restore the snapshot unless the node has data
  ansible.builtin.import_role:
    name: meshwork.swarm.move_volume
    tasks_from: next
