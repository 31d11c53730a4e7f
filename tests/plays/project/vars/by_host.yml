# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Each host has its own container, limits and local networks. The service leaves the network back.
swarm_prune_follows: true
networks_exclusive: true
swarm_images: {digests: true}
swarm_networks: [{name: front, subnet: 10.20.1.0/24, attachable: true}, {name: back, state: absent}]
swarm_services: [{name: web, image: "web:2", networks: [], secrets: [key], configs: [page], publish: ["8080:80"]}]
swarm_stacks: [{name: shop, files: [compose.yml], env: {TAG: "2"}}]
hosts:
  node1:
    retired_networks: []
    swarm_host_local_networks: [{name: first, driver: bridge, subnet: 172.30.1.0/24}]
    swarm_containers: [{name: agent, image: "agent:2", publish: ["9000:80"]}]
    swarm_published: [{port: 8080, sources: [192.0.2.0/24]}, {port: 9000, sources: [10.1.0.0/24]}]
  node2:
    retired_networks: [{name: legacy, state: absent}]
    swarm_host_local_networks: [{name: second, driver: bridge, subnet: 172.30.2.0/24}]
    swarm_containers: [{name: agent, image: "agent:3", publish: ["9001:80"]}]
    swarm_published: [{port: 8080, sources: [192.0.2.0/24]}, {port: 9001, sources: [10.2.0.0/24]}]
