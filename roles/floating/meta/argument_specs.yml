# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
argument_specs:
  main:
    short_description: Share floating addresses between the nodes, with keepalived
    version_added: 1.3.0
    description:
      - Applies C(swarm_floating_addresses). Changes nothing if no node has this variable.
    options: {}
