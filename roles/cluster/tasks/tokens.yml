# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Read the join tokens
  meshwork.swarm.cluster_info:
    gather: [join_tokens]
  register: cluster_tokens
  run_once: true
  delegate_to: "{{ __live_manager_hosts.hosts.manager }}"
  no_log: true
