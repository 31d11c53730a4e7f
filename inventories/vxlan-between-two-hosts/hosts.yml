# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Two tasks on two hosts are one hop apart, whatever routers are between the hosts: the overlay network is a VXLAN tunnel on UDP port 4789.
#
#   node1$ docker exec TASK_ON_NODE1 ping -c 1 ADDRESS_OF_TASK_ON_NODE2
swarm:
  vars:
    swarm_networks:
      - name: uber-net
      # Docker routes between the subnets of one network, but a service on it needs `endpoint_mode: dnsrr`.
      # A worker lists a network only while one of its containers uses it.
      - name: prod-net
        subnets: [10.1.1.0/24, 10.1.2.0/24]
    swarm_services:
      - name: test
        image: ubuntu:24.04
        args: [sleep, infinity]
        replicas: 2
        networks: [uber-net]
        placement: {replicas_max_per_node: 1}
  children:
    swarm_managers:
      hosts:
        node1: {ansible_host: 192.0.2.11}
    swarm_workers:
      hosts:
        node2: {ansible_host: 198.51.100.12}
