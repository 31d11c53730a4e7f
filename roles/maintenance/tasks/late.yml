# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# If a node registers just when its heartbeats expire, the managers can store that it is down after they have stored that it is ready.
# They keep this state until the node registers again (swarmkit manager/dispatcher/dispatcher.go).
- name: Start Docker, unless it runs or is still starting
  ansible.builtin.systemd_service:
    name: docker
    state: started
  register: __maintenance_docker
  loop: "{{ __maintenance_nodes | selectattr('node_id', 'in', maintenance_info.down) }}"
  loop_control:
    loop_var: __maintenance_each
    label: "{{ __maintenance_each.host }}"
  run_once: true
  delegate_to: "{{ __maintenance_each.host }}"

- name: Restart Docker again if the managers missed the return of the node
  ansible.builtin.systemd_service:
    name: docker
    state: restarted
  loop: "{{ __maintenance_docker.results | selectattr('status.ActiveState', 'equalto', 'active') | map(attribute='__maintenance_each.host') }}"
  loop_control:
    loop_var: __maintenance_missed
  run_once: true
  delegate_to: "{{ __maintenance_missed }}"

- name: Unlock the manager again
  meshwork.swarm.membership:
    role: manager
    unlock_key: "{{ __maintenance_key }}"
    _restarted: true
    wait_timeout: "{{ maintenance_wait_timeout }}"
  run_once: true
  delegate_to: "{{ __maintenance_nodes[0].host }}"
  when: __maintenance_key | length > 0

- name: Wait again until the managers report the node as ready
  meshwork.swarm._maintenance_swarm:
    step: ready
    nodes: "{{ __maintenance_ids }}"
    seconds: "{{ maintenance_wait_timeout }}"
  register: maintenance_info
  run_once: true
  delegate_to: "{{ maintenance_manager }}"

- name: Stop if the node is not back
  meshwork.swarm._show:
    error: >-
      {{ maintenance_host }}: timed out after {{ maintenance_wait_timeout }} s waiting for the node: {{ maintenance_info.problems | join('; ') }}.
      Check `journalctl -u docker` on this host, and run again.
  run_once: true
  when: maintenance_info.problems | length > 0
