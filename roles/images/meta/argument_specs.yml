# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
argument_specs:
  main:
    short_description: Pull or copy the images of services and stacks to the nodes
    description:
      - Sets C(images_references), the result of M(meshwork.swarm._image_references). The roles C(services) and C(stacks) use it.
    options:
      images_services:
        aliases: [swarm_services]
        description: The services, with the options of C(services) in M(meshwork.swarm.services). The default is C(swarm_services).
        type: list
        elements: dict
        default: []
      images_stacks:
        aliases: [swarm_stacks]
        description: The stacks, with the options of C(stacks) in M(meshwork.swarm.stacks). The default is C(swarm_stacks).
        type: list
        elements: dict
        default: []
      images_digests:
        description: Resolve tags to the digests in their registries. The default is C(swarm_images.digests).
        type: bool
        default: false
      images_copy:
        description: Names or patterns of images that are in no registry. The default is C(swarm_images.copy).
        type: list
        elements: str
        default: []
      images_copy_from:
        description: The host that has these images. The default is C(swarm_images.copy_from), or the controller.
        type: str
        default: localhost
      images_prune:
        description: Remove old versions of the images that no container uses. The default is C(swarm_images.prune).
        type: bool
        default: false
      images_registries:
        aliases: [swarm_registries]
        description:
          - Credentials of registries, with the options of C(registries) in M(meshwork.swarm.services). The default is C(swarm_registries).
        type: list
        elements: dict
        default: []
      images_manager:
        description: The manager that resolves the images. The default is a live manager among the hosts of the play.
        type: str
      images_wait_timeout:
        description: How long the role waits for the next progress of a pull or a load, in seconds.
        type: int
        default: 300
