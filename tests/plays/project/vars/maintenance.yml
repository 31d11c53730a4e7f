# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
ansible_package_use: tests.plays.package
maintenance_manager: node1
maintenance_reason: a kernel update
maintenance_node_id: "{{ hostvars[maintenance_host].live_manager_info.membership.node_id }}"
hosts:
  node1: {maintenance_host: node2, maintenance_availability: active, maintenance_packages: [chrony]}
  node2: {maintenance_host: node1, maintenance_availability: pause, maintenance_packages: [nfs-common]}
