# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
argument_specs:
  main:
    short_description: Remove a node from the swarm
    description:
      - Drains and demotes the node, makes its host leave the swarm, and removes the node.
      - Run the role for all hosts of the swarm, because another manager does the work.
    options:
      removal_node:
        description: "The node: a host of the inventory, a node ID, an address or a hostname. Required."
        type: str
        default: ""
      removal_force:
        description: Remove the node even if its host does not answer or cannot leave.
        type: bool
        default: false
      removal_accept_data_loss:
        description: The names of services that may lose their local data on the removed node. They start on other nodes, with an empty or an old volume.
        type: list
        elements: str
        default: []
      removal_wait_timeout:
        description: How long each step can take, in seconds.
        type: int
        default: 300
