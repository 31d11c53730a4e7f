# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Remove secrets and configs
  meshwork.swarm._phases:
    phases: [absent_secrets, absent_configs]
  run_once: true
  delegate_to: "{{ services_manager }}"
