# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
argument_specs:
  main:
    short_description: Connect standalone containers of the hosts to networks of the swarm
    description:
      - Changes nothing on a host if O(attachments_list) is empty.
    options:
      attachments_list:
        aliases: [swarm_attachments]
        description:
          - The containers and their networks, as entries of the option C(attachments) of M(meshwork.swarm.attachments).
          - From C(swarm_attachments).
        type: list
        elements: dict
        default: []
      attachments_exclusive:
        description: Disconnect the listed containers from all other networks of the swarm. Their local networks stay. The default is C(swarm_exclusive).
        type: bool
        default: false
      attachments_networks:
        description:
          - In check mode, networks that count as existing, because the role C(networks) creates them before.
          - By default the attachable networks in C(swarm_networks) and C(swarm_local_networks).
        type: list
        elements: str
      attachments_manager:
        description: The manager from which the role reads the networks. By default, a live manager among the hosts of the play.
        type: str
      attachments_wait_timeout:
        description: How long the role waits for the connections, in seconds.
        type: int
        default: 120
