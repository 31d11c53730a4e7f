# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Wait for the routing mesh
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/await_mesh.yml"

- name: Recreate a docker_gwbridge that has lost its interface
  ansible.builtin.include_tasks: gwbridge.yml
  when:
    - __maintenance_without_gwbridge | length > 0
    - __maintenance_batch is defined and __maintenance_was_drained
    - engine_restart | default('') != 'never'

- name: Keep a node without a routing mesh out of service
  meshwork.swarm._show:
    error: >-
      {{ maintenance_host }}: this node is ready, but {{ __maintenance_silent | join(', and ') }}. Its tasks would fail, so it does not return to service.
      Run the playbook doctor, and follow its advice. When the node works, the playbook site returns it to service.
      If its settings have changed, you can instead set the earlier values in engine_daemon (null removes one), and run the playbook site.
  run_once: true
  when:
    - maintenance_mesh.results | map(attribute='lacks_mesh', default=false) is any
    - __maintenance_was_drained

# A restart can be the first of several repairs. Then only what answered on this node before must answer again.
- name: Stop if the node does not answer
  meshwork.swarm._show:
    error: &silent >-
      {{ maintenance_host }}: this node is ready, but {{ __maintenance_silent | join(', and ') }}. Run the playbook doctor, which finds the cause.
  run_once: true
  when: __maintenance_silent | length > 0 and maintenance_require_traffic | bool

- name: Report what does not answer
  meshwork.swarm._show:
    msg: *silent
  run_once: true
  when: __maintenance_silent | length > 0
