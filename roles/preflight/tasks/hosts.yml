# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The module must run on all hosts at the same time. With fewer forks than hosts, background.yml runs it in the background.
- name: Read each host, and exchange test packets with the others
  meshwork.swarm._preflight_host:
    _phase: exchange_test_packets
  register: preflight_host
  throttle: 0
