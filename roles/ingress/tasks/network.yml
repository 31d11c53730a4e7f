# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Configure the ingress network, or complete an interrupted replacement
  meshwork.swarm.ingress_network:
    _phase: configure_ingress
  run_once: true
  delegate_to: "{{ ingress_manager }}"
  register: ingress_result
