# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Delete the saved availability
  meshwork.swarm._maintenance_host:
    step: forget
  register: maintenance_forgotten
  changed_when: maintenance_forgotten.acted | default(false)
  run_once: true
  delegate_to: "{{ maintenance_host }}"
