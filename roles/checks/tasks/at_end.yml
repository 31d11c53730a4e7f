# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# For the role prune. Only after the last play is it known which services exist.
- name: List the services that checks and backups can name
  meshwork.swarm.cluster_info:
    _phase: read_named_services
  register: __checks_services
  run_once: true
  delegate_to: "{{ live_manager_host | default(inventory_hostname, true) }}"

- name: Judge the checks and backups
  meshwork.swarm._decide:
    what: judge_named_services
  run_once: true
  when: __checks_services.services is defined
