# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# For the roles that create encrypted networks in a running swarm.
- name: Send ESP between the hosts
  ansible.builtin.include_tasks:
    file: "{{ 'hosts' if ansible_forks >= ansible_play_hosts | length else 'background' }}.yml"

- name: Check that ESP has arrived
  meshwork.swarm._decide:
    what: collect_preflight_messages
  run_once: true

- name: Read whether the nodes outside of this run accept ESP
  ansible.builtin.include_role:
    name: meshwork.swarm.cluster
    tasks_from: paths
  vars:
    __cluster_paths_of: [encryption]
  when: live_manager_view.hidden | length > 0
