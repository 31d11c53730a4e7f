#!/usr/bin/python
# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The module `_image_references`. Its code is in module_utils/_services/images."""

from __future__ import annotations

DOCUMENTATION = r"""
module: _image_references
short_description: "Internal: Resolve the tags of images to digests, and find the nodes that need them"
description:
  - Returns the reference under which services should use each image, so that all nodes run the same version and a rollback restores the old
    one. Run it on a manager.
  - The role P(meshwork.swarm.images#role) runs this module for the images of all services and stacks.
author:
  - The meshwork.swarm contributors (@meshwork)
extends_documentation_fragment:
  - meshwork.swarm.engine
  - meshwork.swarm.engine.reading
  - meshwork.swarm.engine.registries
options:
  images:
    description: The images.
    type: list
    elements: dict
    required: true
    suboptions:
      name:
        description: The name of the image, such as V(nginx:1.27).
        type: str
        required: true
      copied:
        description: Whether the image is copied to the nodes, and not pulled from a registry.
        type: bool
        default: false
      id:
        description: The ID of a copied image on the host from which it is copied. Empty if it is not there.
        type: str
        default: ""
      constraints:
        description: The placement constraints of each service that uses the image.
        type: list
        elements: list
        default: []
      platforms:
        description: The platforms of each service that uses the image, in the same order.
        type: list
        elements: list
        default: []
  digests:
    description:
      - Read the digests of tags from their registries, as C(docker stack deploy --resolve-image always) does. If a registry does not
        answer, the module shows a warning, and services keep the digest that they have.
    type: bool
    default: false
"""

EXAMPLES = r"""
- name: Read the digest of an image
  meshwork.swarm._image_references:
    images:
      - name: nginx:1.27
    digests: true
"""

RETURN = r"""
images:
  description:
    - The images, each with its C(reference) and the IDs of the C(nodes) on which services can use it.
    - The reference of a copied image has the first 12 characters of its ID at the end of its tag, such as C(shop:1.4-3fa2b1c0d9e8).
    - C(pull) is false if the registry did not answer, and services keep their digest.
  returned: success
  type: list
  elements: dict
used:
  description: The references that services use now, or would use after a rollback.
  returned: success
  type: list
  elements: str
"""

from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.apply_module import AnsibleModule, run_reading
from ansible_collections.meshwork.swarm.plugins.module_utils._base.engine.client import argument_spec
from ansible_collections.meshwork.swarm.plugins.module_utils._base.engine.plain import reading_engine
from ansible_collections.meshwork.swarm.plugins.module_utils._services.images.read_references import read_references
from ansible_collections.meshwork.swarm.plugins.module_utils._services.registries.registry import registry_options


def main() -> None:
    """Run the module."""
    image = {
        "name": {"type": "str", "required": True},
        "copied": {"type": "bool", "default": False},
        "id": {"type": "str", "default": ""},
        "constraints": {"type": "list", "elements": "list", "default": []},
        "platforms": {"type": "list", "elements": "list", "default": []},
    }
    module = AnsibleModule(
        argument_spec={
            **argument_spec(),
            "images": {"type": "list", "elements": "dict", "required": True, "options": image},
            "digests": {"type": "bool", "default": False},
            "registries": {"type": "list", "elements": "dict", "default": [], "options": registry_options()},
        },
        supports_check_mode=True,
    )
    run_reading(module, lambda module: read_references(reading_engine(module.params), module.params, module.warn))


if __name__ == "__main__":
    main()
