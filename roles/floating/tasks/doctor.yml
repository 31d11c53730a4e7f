# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The role doctor includes this file once. The task must not have run_once: it would end the play if an edge host is unreachable.
- name: Read the floating addresses of the edge hosts
  meshwork.swarm._floating:
  loop: "{{ __doctor_edge_hosts }}"
  delegate_to: "{{ item }}"
  register: floating_edge
  ignore_unreachable: true
  # the diagnosis names the hosts that did not report their address
  failed_when: false
