#!/usr/bin/python
# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The module `_images`. Its code is in module_utils/_services/images."""

from __future__ import annotations

DOCUMENTATION = r"""
module: _images
short_description: "Internal: Pull, load and remove images on a host"
description:
  - Pulls the images that a host does not have, so that a later update of services does not wait for them. Docker needs no swarm for this.
  - Loads images that are in no registry from an archive on the controller. The archive is copied to the host without the layers that the
    host already has. If a copied image is built for another architecture than the host, the module fails before it sets the reference.
  - The role P(meshwork.swarm.images#role) runs this module for the images of all services and stacks.
author:
  - The meshwork.swarm contributors (@meshwork)
extends_documentation_fragment:
  - meshwork.swarm.engine
  - meshwork.swarm.engine.changing
  - meshwork.swarm.engine.registries
options:
  images:
    description:
      - The images. The list can be the return value C(images) of M(meshwork.swarm._image_references).
    type: list
    elements: dict
    required: true
    suboptions:
      name:
        description: The name of the image, such as V(nginx:1.27).
        type: str
        required: true
      reference:
        description: The reference under which services use the image. The default is its name.
        type: str
        default: ""
      copied:
        description: Whether the image is loaded from O(archive) and not pulled from a registry.
        type: bool
        default: false
      id:
        description: The ID of a copied image where the archive was saved.
        type: str
        default: ""
      nodes:
        description: The IDs of the nodes that need the image. Without any, or on a host outside of a swarm, every host needs it.
        type: list
        elements: str
        default: []
      pull:
        description: With V(false), the module does not get the image. O(prune) still applies to its other versions.
        type: bool
        default: true
      constrained:
        description:
          - Whether all services of the image have placement constraints. On a host that is not in O(images[].nodes), another architecture
            is then only a warning.
        type: bool
        default: false
  archive:
    description:
      - The path of an archive of C(docker image save) on the controller. It is required if the host does not have a copied image.
    type: path
  layers:
    description:
      - The layers to leave out of the archive, from the return value RV(layers) in check mode.
    type: list
    elements: str
    default: []
  free:
    description:
      - The free disk space of the host in bytes, from the return value RV(free) in check mode. If the images need more, the task fails
        before it copies them.
    type: int
  prune:
    description:
      - Remove other versions of O(images) that no container on the host uses. Docker keeps the last stopped containers of a service, so it
        can still roll back. A new build that no service has used yet stays.
      - If containerd stores the images, the module removes a version that was not copied only if its registry confirms that it has it.
    type: bool
    default: false
  used:
    description: References that O(prune) does not remove, from the return value C(used) of M(meshwork.swarm._image_references).
    type: list
    elements: str
    default: []
"""

EXAMPLES = r"""
- name: Pull an image before a service needs it
  meshwork.swarm._images:
    images:
      - name: nginx:1.27
"""

RETURN = r"""
missing:
  description: The names of the copied images that the host does not have under any name.
  returned: success
  type: list
  elements: str
layers:
  description: The IDs of the layers that the host has, if images are missing.
  returned: success
  type: list
  elements: str
free:
  description: The free disk space for images in bytes.
  returned: success
  type: int
steps:
  description: The applied steps, or in check mode the planned ones, with the keys of RV(meshwork.swarm.services#module:steps).
  returned: always
  type: list
  elements: dict
"""

from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.apply_module import AnsibleModule
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.reconcile import run
from ansible_collections.meshwork.swarm.plugins.module_utils._services.images.apply import ImagesWork, options


def main() -> None:
    """Run the module."""
    run(AnsibleModule(argument_spec=options(), supports_check_mode=True), ImagesWork)


if __name__ == "__main__":
    main()
