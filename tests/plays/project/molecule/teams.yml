# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Build the platform
  hosts: swarm
  become: true
  gather_facts: false
  roles:
    - meshwork.swarm.validate
    - meshwork.swarm.host
    - meshwork.swarm.firewall
    - meshwork.swarm.cluster
    - meshwork.swarm.ingress
    - meshwork.swarm.networks

- name: Deploy the applications
  hosts: swarm
  become: true
  gather_facts: false
  vars:
    swarm_prune_follows: true
  roles:
    - shop
    - metrics

# The fake Engine cannot stop the tasks of a global service, so metrics keeps its mode.
- name: Swap the publishing mode, and remove a service of one team
  hosts: swarm
  become: true
  gather_facts: false
  vars:
    swarm_allow_interruption: true
    swarm_prune_follows: true
  roles:
    - role: metrics
    - role: shop
      shop_publish_mode: host
      shop_endpoint_mode: dnsrr
      shop_backends: []
    - meshwork.swarm.prune
