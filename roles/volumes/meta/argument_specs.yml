# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
argument_specs:
  main:
    short_description: Manage the volumes of the hosts and the folders of bind mounts
    version_added: 1.2.0
    description:
      - Changes nothing on a host if O(volumes_list) is empty.
    options:
      volumes_list:
        aliases: [swarm_volumes]
        description:
          - The volumes and folders of the host, as entries of the option C(volumes) of M(meshwork.swarm.volumes).
          - From C(swarm_volumes).
        type: list
        elements: dict
        default: []
      volumes_wait_timeout:
        description: How long the role waits for the containers of a volume to end before it removes the volume, in seconds.
        type: int
        default: 120
