# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# A demoted node keeps its labels, which say whose data it had. The playbook remove_node decides about that data.
- name: Demote the old nodes of reinstalled managers
  meshwork.swarm.nodes:
    nodes: "{{ cluster_result._old_nodes }}"
    wait_timeout: "{{ cluster_wait_timeout }}"
  run_once: true
  delegate_to: "{{ __live_manager_hosts.hosts.manager }}"
