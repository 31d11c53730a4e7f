# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Keep published ports answering during the replacement
  any_errors_fatal: true
  tags: [always]
  block:
    - name: Start the bypass on each node
      meshwork.swarm._ingress_bypass:
        _phase: start_bypass

    - name: Replace the ingress network
      meshwork.swarm.ingress_network:
        _phase: configure_ingress
        _stage: replace
      run_once: true
      delegate_to: "{{ ingress_manager }}"

    - name: Remove the bypass from each node
      meshwork.swarm._ingress_bypass:
        _phase: remove_bypass

    - name: Remove the networks of the bypass
      meshwork.swarm.ingress_network:
        _phase: configure_ingress
        _stage: finish
      run_once: true
      delegate_to: "{{ ingress_manager }}"
