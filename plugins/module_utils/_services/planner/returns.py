# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Recognizes the return to the last release that worked. No guard asks for consent to it."""

from __future__ import annotations

from collections.abc import Container

from ..._base.core.image_name import ImageName
from ..._base.core.item import Item
from ..._base.core.stack import stack_of
from ..._base.core.table import Document, Json
from .fingerprints import release_options
from .model import Services


def is_return(found: Services, name: str, spec: Document) -> bool:
    """Return whether a planned spec is the last release that worked, of a service whose current release has not."""
    worked = found.worked.get(name)
    return worked is not None and _as_written(worked) == _as_written(spec)


def is_part_of_failure(found: Services, service: Item, leaving: Container[str]) -> bool:
    """Return whether a failed release has added this service to its stack, and none of the services from before it is `leaving`."""
    added = {name for name, spec in found.worked.items() if spec is None}
    earlier = [item.name for item in found.items if stack_of(item.document) == stack_of(service.document) and item.name not in added]
    return service.name in added and bool(earlier) and not any(name in leaving for name in earlier)


def _as_written(spec: Document) -> Json:
    """Return a release without what a run chooses: the build of its tag, and the objects of its secrets and configs."""
    options = release_options(spec)
    options["image"] = ImageName.parse(options.get("image", "")).tag
    for kind in ("secrets", "configs"):
        options[kind] = [file["target"] for file in options.get(kind, ())]
    return options
