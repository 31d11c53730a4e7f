# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Create or replace local networks
  block:
    - name: Stop the services whose config-only network changes
      meshwork.swarm._config_users:
        _phase: stop_config_users
      run_once: true
      delegate_to: "{{ networks_manager }}"
      register: __networks_stopped

    - name: Create local networks
      meshwork.swarm.networks:
        _phase: create_local_networks
  always:
    - name: Start the stopped services
      meshwork.swarm._config_users:
        _phase: start_config_users
      run_once: true
      delegate_to: "{{ networks_manager }}"
