# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
argument_specs:
  main:
    short_description: Move a service with its data to another node
    version_added: 1.3.0
    description:
      - Stops the service, copies and compares its local data, and starts it on the other node. The old copy stays.
    options:
      move_volume_service:
        description: The service, with the prefix of its stack. Required.
        type: str
        default: ""
      move_volume_node:
        description: The host of the inventory that gets the service. Required.
        type: str
        default: ""
      move_volume_timeout:
        description: How long a node can take to pack or to unpack the data, in seconds.
        type: int
        default: 3600
      move_volume_wait_timeout:
        description: How long the service can take to stop and to start, in seconds.
        type: int
        default: 300
