# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The references under which services use their images.

An image of a registry gets the digest of its tag. An image that is copied to the nodes has no digest there, so its tag gets the first
characters of its ID. In both cases, a tag with a new content is an update of the service, and a rollback restores the old content.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping, Sequence
from fnmatch import fnmatchcase
from typing import Any

from ..._base.core.errors import SwarmError
from ..._base.core.image_name import ImageName
from ..spec.image_names import ID_LENGTH, Json


def requested_images(services: Iterable[Mapping[str, Any]], copied: Sequence[str], source: Iterable[str]) -> list[Json]:
    """Return the images of services, as the option `images` of the module `image_references`.

    `copied` has the names or patterns of images that are copied from the source. `source` has a line with the name and the ID of each
    image there.
    """
    ids = dict(line.rsplit(" ", 1) for line in source)
    found: dict[str, Json] = {}
    for service in services:
        name = str(service.get("image") or "")
        if not name or service.get("state") == "absent":
            continue
        parsed = ImageName.parse(name)
        spellings = () if parsed.digest else (parsed.tag, parsed.repository)
        copy = any(fnmatchcase(spelling, pattern) for pattern in copied for spelling in spellings)
        known = {"name": name, "copied": copy, "id": ids.get(parsed.tag, "") if copy else ""}
        image = found.setdefault(name, {**known, "constraints": [], "platforms": []})
        for option in ("constraints", "platforms"):
            image[option].append([*((service.get("placement") or {}).get(option) or ())])
    return list(found.values())


def reference(image: Mapping[str, Any], digests: Mapping[str, str], current: Sequence[str]) -> str:
    """Return the reference of an image.

    `digests` has those of the registries by name, `current` the images of all services, the newest last.

    Raises SwarmError if the image is neither on the source nor in use.
    """
    name = str(image["name"])
    if not image["copied"]:
        return f"{ImageName(name).tag}@{digests[name]}" if name in digests else name
    prefix = f"{ImageName(name).tag}-"
    if image["id"]:
        return prefix + str(image["id"]).rpartition(":")[2][:ID_LENGTH]
    used = [candidate for candidate in current if re.fullmatch(f"{re.escape(prefix)}[0-9a-f]{{{ID_LENGTH}}}", candidate)]
    if not used:
        raise SwarmError(f"image {name}: it does not exist on the host from which it is copied. Build it there, or correct its name.")
    return used[-1]
