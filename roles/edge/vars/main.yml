# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
__edge_variables:
  manager: "{{ edge_manager }}"
  addresses: "{{ edge_addresses }}"
  open_firewall: "{{ edge_open_firewall }}"
  bind_addresses: "{{ edge_bind_addresses }}"
  http_port: "{{ edge_http_port }}"
  https_port: "{{ edge_https_port }}"
  certificates: "{{ edge_certificates }}"
  redirect_to_https: "{{ edge_redirect_to_https | default(none) }}"
  trusted_proxies: "{{ edge_trusted_proxies }}"
  statistics: "{{ edge_statistics }}"
  connect_timeout: "{{ edge_connect_timeout }}"
  client_timeout: "{{ edge_client_timeout }}"
  server_timeout: "{{ edge_server_timeout }}"
  drain_timeout: "{{ edge_drain_timeout }}"
  check_interval: "{{ edge_check_interval }}"
  extra_config: "{{ edge_extra_config }}"
__edge_restart: "{{ edge_unit is changed and edge_unit_before.stat.exists }}"
