# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Create or update the networks of the swarm
  meshwork.swarm._phases:
    phases: [networks]
  run_once: true
  delegate_to: "{{ networks_manager }}"
  register: networks_result
