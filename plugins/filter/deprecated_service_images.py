# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The filter service_images."""

from __future__ import annotations

DOCUMENTATION = r"""
name: service_images
short_description: "Internal: List the images of services and stacks"
version_added: 1.0.0
deprecated:
  removed_in: 2.0.0
  why: No role of this collection uses it.
  alternative: Use the role meshwork.swarm.images.
author: The meshwork.swarm contributors (@meshwork)
description:
  - Returns each image once, as the option C(images) of M(meshwork.swarm._image_references).
  - Reads the Compose files of the stacks on the controller. Stacks with a mistake are left out, since M(meshwork.swarm.stacks) reports it.
positional: _input, stacks, copied, source
options:
  _input:
    description: The services, with the options of M(meshwork.swarm.services).
    type: list
    elements: dict
    required: true
  stacks:
    description: The stacks, with the options of M(meshwork.swarm.stacks).
    type: list
    elements: dict
    required: true
  copied:
    description: Names or patterns of the images that are copied to the nodes, such as V(shop-*).
    type: list
    elements: str
    required: true
  source:
    description: A line with the name and the ID of each image on the host from which they are copied.
    type: list
    elements: str
    required: true
"""

RETURN = r"""
_value:
  description: The images, each with the placement constraints of its services.
  type: list
  elements: dict
"""

from collections.abc import Mapping, Sequence
from typing import Any

from ansible_collections.meshwork.swarm.plugins.module_utils._services.registries.image_references import requested_images
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.filters import filter_module, plumbing
from ansible_collections.meshwork.swarm.plugins.plugin_utils._stacks.request import load_stacks


@plumbing()
def service_images(
    services: Sequence[Mapping[str, Any]], stacks: Sequence[Mapping[str, Any]], copied: Sequence[str], source: Sequence[str]
) -> list[dict[str, Any]]:
    """Return the images of all services and stacks."""
    loaded = load_stacks({"stacks": stacks}).stacks
    stack_services = [service for stack in loaded for service in stack.services]
    return requested_images([*services, *stack_services], copied, source)


FilterModule = filter_module(service_images)
