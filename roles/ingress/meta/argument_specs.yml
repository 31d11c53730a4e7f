# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
argument_specs:
  main:
    short_description: Configure the ingress network of the swarm
    description:
      - If O(ingress_network) is empty, the role only completes an interrupted replacement.
    options:
      ingress_network:
        aliases: [swarm_ingress]
        description: The ingress network, with the options and short forms of C(swarm_ingress). If empty, the network stays as it is.
        type: dict
        default: {}
      ingress_replace:
        description: V(in_use) allows the replacement of the network while services publish ports through it. Docker replaces the tasks of these services.
        type: str
        choices: [unused, in_use]
        default: unused
      ingress_bypass:
        description:
          - Whether a temporary container on each node forwards the published ports during the replacement.
          - With V(false), the replacement is faster, and the ports do not answer in the meantime.
        type: bool
        default: true
      ingress_manager:
        description: The manager that makes the changes. By default, a live manager, also outside of the play.
        type: str
      ingress_wait_timeout:
        description: How long each wait can take, in seconds. Increase it for services with many tasks or a long update delay.
        type: int
        default: 120
