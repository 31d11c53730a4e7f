# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Three managers, which also run the services. One of them can fail.
swarm:
  children:
    swarm_managers:
      hosts:
        node1: {ansible_host: 192.0.2.11}
        node2: {ansible_host: 192.0.2.12}
        node3: {ansible_host: 192.0.2.13}
  vars:
    ansible_user: admin
