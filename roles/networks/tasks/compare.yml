# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Read the networks and interfaces of this host
  meshwork.swarm.cluster_info:
    gather: [interfaces, local_networks]
  register: networks_info

- name: Check that the local networks of all hosts fit together
  meshwork.swarm._decide:
    what: compare_local_networks
  run_once: true
