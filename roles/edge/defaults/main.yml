# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
edge_state: present
edge_manager: "{{ live_manager_host | default(query('meshwork.swarm._hosts', 'managers') | first, true) }}"
edge_bind_addresses: ["0.0.0.0", "::"]
edge_open_firewall: true
edge_firewalld_zone: ""
edge_http_port: 80
edge_https_port: 443
edge_certificates: ""
edge_trusted_proxies: []
edge_addresses: {}
edge_statistics: ""
edge_connect_timeout: 5s
edge_client_timeout: 60s
edge_server_timeout: 60s
edge_drain_timeout: 10m
edge_check_interval: 2s
edge_extra_config: ""
edge_reload_timeout: 30
