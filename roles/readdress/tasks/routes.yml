# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Send from the new address, although the host still has the old one
  meshwork.swarm._maintenance_host:
    step: route
    sources: "{{ readdress_plan._routes[inventory_hostname] }}"
  register: readdress_routed
  changed_when: readdress_routed.acted | default(false)
  any_errors_fatal: true
  when: inventory_hostname in readdress_plan._routes
