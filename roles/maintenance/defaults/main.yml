# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
maintenance_drain: true
maintenance_availability: ""
maintenance_services: []
maintenance_wait_timeout: "{{ swarm_wait_timeout | default(300) }}"
maintenance_edge_hosts: "{{ groups['edge'] | default([]) }}"
maintenance_require_traffic: false
