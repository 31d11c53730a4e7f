# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
argument_specs:
  main:
    short_description: Deploy Compose files as stacks to the swarm
    description:
      - Does nothing if O(stacks_list) is empty.
    options:
      stacks_list:
        aliases: [swarm_stacks]
        description: The stacks, with the options of C(stacks) in M(meshwork.swarm.stacks). The default is C(swarm_stacks).
        type: list
        elements: dict
        default: []
      stacks_registries:
        aliases: [swarm_registries]
        description:
          - Credentials of registries, with the options of C(registries) in M(meshwork.swarm.services). The default is C(swarm_registries).
        type: list
        elements: dict
        default: []
      stacks_image_references:
        description:
          - For each image, the exact reference that the tasks use, such as its digest.
          - The default is the result of the role P(meshwork.swarm.images#role).
        type: dict
        default: {}
      stacks_manager:
        description: The manager that makes the changes. The default is a live manager, also outside of the play.
        type: str
      stacks_wait_timeout:
        description: How long the role waits for each change to take effect, in seconds.
        type: int
        default: 300
