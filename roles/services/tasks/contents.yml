# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Create or update secrets
  meshwork.swarm.secrets:
    _phase: create_secrets
  register: services_secrets_result
  run_once: true
  delegate_to: "{{ services_manager }}"

- name: Create or update configs
  meshwork.swarm.configs:
    _phase: create_configs
  register: services_configs_result
  run_once: true
  delegate_to: "{{ services_manager }}"
