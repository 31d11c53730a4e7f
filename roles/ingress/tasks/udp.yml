# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Clear stale conntrack entries for new UDP ports
  meshwork.swarm._udp_flows:
    _phase: clear_udp_flows
  register: __ingress_flows
  changed_when: __ingress_flows.deleted | default(0) > 0
