# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Read the networks of the swarm and their containers
  meshwork.swarm.cluster_info:
    _phase: read_swarm_containers
  register: attachments_info
  run_once: true
  delegate_to: "{{ attachments_manager }}"
