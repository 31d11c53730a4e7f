# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
shop_publish_mode: ingress
shop_endpoint_mode: vip
shop_frontend:
  name: shop
  team: shop
  image: meshwork-lab:1
  replicas: 2
  placement: {replicas_max_per_node: 1}
  networks: [shared, payments]
  endpoint_mode: "{{ shop_endpoint_mode }}"
  publish:
    - {published_port: 8080, target_port: 8080, mode: "{{ shop_publish_mode }}"}
shop_backends:
  - {name: checkout, team: shop, image: "meshwork-lab:1", networks: [payments]}
