# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Read the services that can mount a volume
  meshwork.swarm.cluster_info:
    _phase: read_volume_users
  register: __volumes_services
  run_once: true
  delegate_to: "{{ live_manager_host | default(groups.swarm_managers[0] | default(inventory_hostname), true) }}"
