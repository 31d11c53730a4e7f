# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The result of the playbook names each port that is silent. The new cluster exists in any case, so these tasks never fail.
- name: List the published ports
  meshwork.swarm._maintenance_swarm:
    step: note
  register: __recover_ports
  run_once: true
  delegate_to: "{{ recover_waits.node }}"
  failed_when: false

- name: Wait for the routing mesh
  meshwork.swarm._maintenance_host:
    step: mesh
    expected:
      ports: "{{ __recover_ports.published }}"
      ingress: false
      peers: []
    seconds: "{{ [recover_wait_timeout | int, 60] | min }}"
  register: __recover_mesh
  failed_when: false
  when:
    - __recover_ports.published | default([]) | length > 0
    - inventory_hostname == recover_waits.node or live_manager_info.membership.role | default('') == 'worker'
    # the routing mesh is tested only over IPv4
    - "':' not in live_manager_info.membership.node_addr"
