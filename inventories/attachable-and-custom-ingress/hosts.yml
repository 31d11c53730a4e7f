# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Four overlay networks: a plain one, one for standalone containers, an encrypted one, and an ingress network with its own name and subnet.
#
#   node1$ docker exec centos ping -c 1 centos2
#   $ curl http://192.0.2.13:8080/
swarm:
  vars:
    swarm_ingress:
      name: customingress
      subnet: 10.11.0.0/16
      gateway: 10.11.0.2
    swarm_networks:
      - name: customoverlay
      - name: overlay-to-attach
        attachable: true
      - name: encrypted-overlay
        attachable: true
        encrypted: true
    swarm_services:
      - name: nginx
        image: nginx:1.27
        replicas: 2
        networks: [customoverlay]
        publish: ["8080:80"]
  children:
    swarm_managers:
      hosts:
        node1:
          ansible_host: 192.0.2.11
          swarm_containers:
            - name: centos
              image: quay.io/centos/centos:stream9
              args: [sleep, infinity]
              networks: [overlay-to-attach]
    swarm_workers:
      hosts:
        node2:
          ansible_host: 192.0.2.12
          swarm_containers:
            - name: centos2
              image: quay.io/centos/centos:stream9
              args: [sleep, infinity]
              networks: [overlay-to-attach]
        node3: {ansible_host: 192.0.2.13}
