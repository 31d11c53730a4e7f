# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# All hosts must run this at the same time.
- name: Exchange test packets between the hosts, and plan their changes
  meshwork.swarm._host_plan:
    with_test_packets: true
  register: site_host_plan
