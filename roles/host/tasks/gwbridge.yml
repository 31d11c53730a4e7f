# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Best before a host joins a swarm. On a member, the role must drain the node first, one node at a time.
- name: Configure docker_gwbridge
  meshwork.swarm.gwbridge:
    _phase: gwbridge
  register: host_gwbridge_result

- name: List the nodes on which docker_gwbridge must be recreated
  meshwork.swarm._decide:
    what: gwbridge_members
  register: host_differing
  run_once: true

- name: Recreate docker_gwbridge on drained nodes
  ansible.builtin.include_tasks:
    file: members.yml
    apply:
      tags: [host]
  when: host_differing.hosts | length > 0
