# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Deploy the services of the shop, and remove its former ones
  ansible.builtin.import_role:
    name: meshwork.swarm.services
  vars:
    services_list: "{{ [shop_frontend] + shop_backends }}"
    services_exclusive: true
    services_exclusive_team: shop
