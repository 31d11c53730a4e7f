# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# A release can have failed or rolled back, so the plan does not say which ports have closed.
- name: Read which ports the swarm still publishes
  ansible.builtin.import_role:
    name: meshwork.swarm.live_manager

- name: Wait until the old tasks have left their ports
  meshwork.swarm.firewall:
    _phase: await_closed_ports
  check_mode: true
  register: __firewall_ports
  until: not __firewall_ports.closing | default(false) or __firewall_ports.attempts > 14
  retries: 15
  delay: 2

- name: Remove the limits of the ports that the services have left
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/apply.yml"
