# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Three standalone containers on three hosts reach each other by name, over an encrypted overlay network. The swarm runs no service.
#
#   node1$ docker exec alpine1 ping -c 1 alpine2
swarm:
  vars:
    swarm_networks:
      - name: my-net
        attachable: true
        encrypted: true
    swarm_containers:
      - name: "{{ container_name }}"
        image: alpine:3
        networks: [my-net]
        # as `docker run -dit`: the shell of the image keeps running
        stdin: true
        tty: true
  children:
    swarm_managers:
      hosts:
        node1: {ansible_host: 192.0.2.11, container_name: alpine1}
    swarm_workers:
      hosts:
        node2: {ansible_host: 192.0.2.12, container_name: alpine2}
        node3: {ansible_host: 192.0.2.13, container_name: alpine3}
