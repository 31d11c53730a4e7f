# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# First the repair without a restart: a node that could not set up a new ingress network tries again when the node object in the swarm changes. If the
# networking of an unlocked manager did not start (moby: UnlockSwarm), only a restart of Docker helps.
- name: Set up the ingress network again on nodes without a routing mesh
  meshwork.swarm.ingress_network:
    resume_only: true
    repair_nodes: "{{ cluster_repairs.no_mesh }}"
  run_once: true
  delegate_to: "{{ __live_manager_hosts.hosts.manager }}"

- name: Wait for the routing mesh on each node
  meshwork.swarm.cluster_info:
  register: cluster_mesh
  until: &mesh_ready cluster_mesh.host.routing_mesh is not sameas false or cluster_mesh.attempts >= __cluster_attempts | int
  retries: "{{ __cluster_attempts | int }}"
  delay: 3
  vars:
    __cluster_attempts: "{{ cluster_repairs.attempts }}"

- name: Read which process of Docker runs
  meshwork.swarm._unrepaired:
    role: cluster
  register: __cluster_process

- name: List the nodes that still have no routing mesh
  meshwork.swarm._decide:
    what: list_mesh_restarts
  register: cluster_without_mesh
  run_once: true

- name: Repair the routing mesh with a restart of Docker
  block:
    - name: Restart Docker on the nodes without a routing mesh
      ansible.builtin.include_role:
        name: meshwork.swarm.engine
        tasks_from: repair
      vars:
        engine_repairs: "{{ cluster_without_mesh.restarts }}"
      when: engine_repairs | length > 0

    - name: Wait for the routing mesh after the restart
      meshwork.swarm.cluster_info:
      register: cluster_mesh
      until: *mesh_ready
      retries: "{{ __cluster_attempts | int }}"
      delay: 3
      vars:
        __cluster_attempts: "{{ (cluster_wait_timeout | int / 3) | round(0, 'ceil') | int }}"
      when: not ansible_check_mode
  always:
    - name: Read the routing mesh, also after a failure
      meshwork.swarm.cluster_info:
      register: __cluster_restarted
      when: inventory_hostname in cluster_without_mesh.restarts and not ansible_check_mode

    - name: Note that the restart has not restored the routing mesh
      meshwork.swarm._unrepaired:
        role: cluster
        before: "{{ __cluster_process.state }}"
        faults: [routing mesh]
      when: __cluster_restarted.host.routing_mesh | default(none) is sameas false

- name: Check that this node has a routing mesh
  ansible.builtin.assert:
    that: cluster_mesh.host.routing_mesh is not sameas false
    fail_msg: >-
      {{ inventory_hostname }}: this node has no ingress sandbox, so ports that are published through the routing mesh do not answer here. Read
      `journalctl -u docker`, then restart Docker on this node.
    quiet: true
  when: not ansible_check_mode
