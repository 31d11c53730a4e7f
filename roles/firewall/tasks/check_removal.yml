# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Check that the remaining firewall allows the swarm
  meshwork.swarm.firewall:
    _phase: apply_firewall_rules
  check_mode: true
  diff: false
  # this only plans: the next task reports the changes
  changed_when: false
  vars:
    # with `serial`, the first host also checks the later batches
    __firewall_later: "{{ ansible_play_hosts | difference(ansible_play_batch) if inventory_hostname == ansible_play_hosts[0] else [] }}"
  loop: "{{ [inventory_hostname] + __firewall_later }}"
  loop_control:
    loop_var: __firewall_checked
  delegate_to: "{{ __firewall_checked }}"
  ignore_unreachable: true
  any_errors_fatal: true
