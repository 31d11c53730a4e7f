# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The routing mesh opens a port on each node, also on those outside of the play.
- name: Read the limits of the published ports on each node
  meshwork.swarm.firewall:
    _phase: read_limits
  check_mode: true
  loop: "{{ __live_manager_hosts.hosts.limits }}"
  loop_control:
    loop_var: firewall_request
    label: "{{ firewall_request.host }}"
  delegate_to: "{{ firewall_request.host }}"
  run_once: true
  register: __firewall_limits
