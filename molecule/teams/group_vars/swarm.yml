# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The platform team owns the networks, and decides who can reach a port.
swarm_networks:
  - {name: shared, subnet: 10.42.1.0/24}
  - {name: payments, subnet: 10.42.2.0/24, allowed_teams: [shop]}
swarm_published:
  - {port: 9100, sources: [peers]}
