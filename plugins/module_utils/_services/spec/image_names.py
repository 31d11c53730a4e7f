# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The images of services, and their registries."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any

from ..._base.core.image_name import ImageName
from ..._base.core.table import Document, dig

HUB = "docker.io"
_HUB_NAMES = (HUB, "index.docker.io", "registry-1.docker.io", "registry.hub.docker.com")
Json = dict[str, Any]
ID_LENGTH = 12
"""The length of an ID in the output of `docker image ls`."""


def image_of(spec: Document) -> str:
    """Return the image in the spec of a service."""
    return str(dig(spec, ("TaskTemplate", "ContainerSpec", "Image")) or "")


def image_name_of(spec: Document) -> ImageName:
    return ImageName.parse(image_of(spec))


def host(server: str) -> str:
    """Return the host and port of a registry, from its name or URL. Docker Hub is docker.io under each of its names."""
    found = server.partition("://")[2] or server
    found = found.partition("/")[0].lower()
    return HUB if found in _HUB_NAMES else found


def registry_of(image: str) -> str:
    """Return the registry of an image (distribution/reference): the part before the first slash, if it looks like a host."""
    first, slash, _rest = image.partition("/")
    named = slash and ("." in first or ":" in first or first == "localhost")
    return host(first) if named else HUB


def in_containerd(info: Mapping[str, Any]) -> bool:
    """Return whether containerd stores the images of the host, as on new installations of Engine 29."""
    return any("containerd" in str(value) for _name, value in info.get("DriverStatus") or ())


def with_references(services: Iterable[Mapping[str, Any]], references: Mapping[str, str]) -> list[Json]:
    """Return the services with the references of their images."""
    entries = []
    for service in services:
        entry = dict(service)
        image = str(entry.get("image") or "")
        if references.get(image) and references[image] != image:
            entry["image"] = str(references[image])
            # no registry has an image that is copied to the nodes
            if entry["image"].startswith(f"{ImageName(image).tag}-"):
                entry["check_image"] = False
        entries.append(entry)
    return entries
