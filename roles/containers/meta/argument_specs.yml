# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
argument_specs:
  main:
    short_description: Manage the standalone containers of the hosts
    version_added: 1.2.0
    description:
      - Changes nothing on a host if O(containers_list) is empty.
    options:
      containers_list:
        aliases: [swarm_containers]
        description:
          - The containers of the host, as entries of the option C(containers) of M(meshwork.swarm.containers).
          - From C(swarm_containers).
        type: list
        elements: dict
        default: []
      containers_registries:
        aliases: [swarm_registries]
        description:
          - The credentials for the registries of the images.
          - From C(swarm_registries).
        type: list
        elements: dict
        default: []
      containers_wait_timeout:
        description: How long the role waits for each container to start and become healthy, in seconds.
        type: int
        default: 120
