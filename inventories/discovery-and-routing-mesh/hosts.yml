# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Services find each other by name, with a virtual IP address or with DNS round robin. Every node answers on a published port.
#
#   $ curl http://192.0.2.12/
#
# To scale web and to give it a new image, one task at a time: -e web_replicas=5 -e web_image=nginx:1.27
swarm:
  vars:
    web_image: nginx:1.26
    web_replicas: 3
    swarm_networks:
      - name: my-overlay
        subnet: 10.0.9.0/24
      - name: secure-overlay
        encrypted: true
    swarm_services:
      - name: web
        image: "{{ web_image }}"
        replicas: "{{ web_replicas }}"
        networks: [my-overlay]
        publish: ["80:80"]
        update_config: {parallelism: 1, delay: 10s}
      - name: api
        image: nginx:1.26
        replicas: 2
        endpoint_mode: dnsrr
        networks: [my-overlay, secure-overlay]
      - name: monitor
        image: prom/node-exporter:v1.8.2
        mode: global
  children:
    swarm_managers:
      hosts:
        node1: {ansible_host: 192.0.2.11}
    swarm_workers:
      hosts:
        node2: {ansible_host: 192.0.2.12}
        node3: {ansible_host: 192.0.2.13}
