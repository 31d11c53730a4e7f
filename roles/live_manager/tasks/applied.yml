# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Record that the plan was applied
  meshwork.swarm._site_plan:
    path: "{{ site_plan_path | default(omit) }}"
    _applied: true
  run_once: true
