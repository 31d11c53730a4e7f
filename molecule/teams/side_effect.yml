# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Swap the publishing modes, and remove a service of one team
  hosts: swarm
  become: true
  gather_facts: false
  vars:
    swarm_allow_interruption: true
    swarm_prune_follows: true
  roles:
    - role: metrics
      metrics_publish_mode: ingress
      metrics_endpoint_mode: vip
    - role: shop
      shop_publish_mode: host
      shop_endpoint_mode: dnsrr
      shop_backends: []
    - meshwork.swarm.prune
