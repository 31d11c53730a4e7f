# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The managers can be new, too. If none answers, the role cluster still compares the versions before a join.
- name: Read the versions of the nodes
  meshwork.swarm.cluster_info:
    gather: [nodes, overlays]
    offline: true
  delegate_to: "{{ engine_manager }}"
  loop: "{{ engine_config._ask }}"
  loop_control:
    loop_var: engine_manager
  vars:
    __live_manager_may_be_lost: true
  register: __engine_managers
  failed_when: false
  ignore_unreachable: true
  any_errors_fatal: false

- name: Find out what is missing for this swarm
  meshwork.swarm.daemon_config:
    _phase: configure_engine
  register: engine_config
