# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Another user has changed the hosts.
- hosts: node1
  become: true
  tasks:
    - command: sysctl -w net/ipv4/ip_forward=0

- hosts: node2
  become: true
  tasks:
    - command: nft "add table inet other; add chain inet other in { type filter hook input priority -5; }; add rule inet other in udp dport 4789 drop"
