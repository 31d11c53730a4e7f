# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
argument_specs:
  main:
    short_description: Install HAProxy in front of the swarm
    description:
      - Installs HAProxy and configures it from the labels of the services. A reload loses no requests.
    options:
      edge_state:
        description: V(absent) stops HAProxy and removes its files. The package stays.
        type: str
        choices: [present, absent]
        default: present
      edge_manager:
        description: The manager from which the role reads the services. By default a live manager, or the first manager in the inventory.
        type: str
      edge_bind_addresses:
        description: The addresses on which HAProxy listens. On hosts without IPv6, use only V(0.0.0.0).
        type: list
        elements: str
        default: ["0.0.0.0", "::"]
      edge_open_firewall:
        description: Open the ports of HAProxy for all clients in firewalld or ufw, if one of them is active.
        type: bool
        default: true
      edge_firewalld_zone:
        description: The zone of firewalld in which the ports open. Empty for the default zone.
        type: str
        default: ""
      edge_http_port:
        description: The port for HTTP. V(0) turns HTTP off.
        type: int
        default: 80
      edge_https_port:
        description: The port for HTTPS. HAProxy uses it only with O(edge_certificates).
        type: int
        default: 443
      edge_certificates:
        description: >-
          A file or directory on the host with certificates and keys, in PEM.
          If the files have changed since the last run, the role reloads HAProxy.
        type: str
        default: ""
      edge_redirect_to_https:
        description:
          - V(true) redirects all HTTP requests to HTTPS. V(false) redirects none. By default on with O(edge_certificates), otherwise off.
          - If you do not set this variable, a host name without a certificate stays on HTTP. With O(edge_trusted_proxies), such a name is redirected, too.
          - With O(edge_certificates), the redirect leads to O(edge_https_port).
        type: bool
      edge_trusted_proxies:
        description: >-
          Addresses and subnets of proxies in front of HAProxy. HAProxy keeps their headers C(X-Forwarded-For) and C(X-Forwarded-Proto).
          It removes these headers from the requests of all other clients.
        type: list
        elements: str
        default: []
      edge_addresses:
        description: >-
          The addresses at which HAProxy reaches the nodes, if it cannot use their addresses in the swarm.
          Each key is the inventory name or the hostname of a node.
        type: dict
        default: {}
      edge_statistics:
        description: Address and port of the statistics page and of C(/metrics) for Prometheus, such as V(127.0.0.1:8404).
        type: str
        default: ""
      edge_connect_timeout:
        description: How long a node can take to accept a connection.
        type: str
        default: 5s
      edge_client_timeout:
        description: How long a client can be inactive.
        type: str
        default: 60s
      edge_server_timeout:
        description: How long a service can be inactive.
        type: str
        default: 60s
      edge_drain_timeout:
        description: How long existing connections can continue after a reload.
        type: str
        default: 10m
      edge_check_interval:
        description: The time between two health checks of a node.
        type: str
        default: 2s
      edge_extra_config:
        description: More sections for the end of the HAProxy configuration.
        type: str
        default: ""
      edge_reload_timeout:
        description: How long HAProxy can take to apply the new configuration, in seconds.
        type: int
        default: 30
