# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Look for the data of the services that wait for a lost node
  meshwork.swarm.cluster_info:
    _phase: read_waiting_data
  register: __cluster_machine
