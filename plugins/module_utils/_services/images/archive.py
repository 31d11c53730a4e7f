# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Archives of `docker image save`, without the layers that a host has already.

Docker reads a layer from the archive only if the host does not have it (moby image/tarexport/load.go).
"""

from __future__ import annotations

import json
import posixpath
import tarfile
from collections.abc import Collection
from typing import Any

from .plan import chain_ids


def copy_missing(source: tarfile.TarFile, target: tarfile.TarFile, present: Collection[str]) -> int:
    """Copy an archive without the layers whose chain IDs are `present`. Returns the size of the copied files."""
    omitted = _present_layers(source, present)
    size = 0
    for member in source:
        if member.name not in omitted:
            target.addfile(member, source.extractfile(member) if member.isreg() else None)
            size += member.size
    return size


def _present_layers(source: tarfile.TarFile, present: Collection[str]) -> set[str]:
    """Return the files of layers that no image in the archive needs. Several images can share a file, also through a symbolic link."""
    needed: set[str] = set()
    held: set[str] = set()
    for image in _read(source, "manifest.json"):
        layers = _read(source, image["Config"])["rootfs"]["diff_ids"]
        for name, chain in zip(image["Layers"], chain_ids(layers)):
            member = source.getmember(name)
            target = posixpath.normpath(posixpath.join(posixpath.dirname(name), member.linkname)) if member.issym() else name
            (held if chain in present else needed).add(target)
    return held - needed


def _read(source: tarfile.TarFile, name: str) -> Any:
    file = source.extractfile(name)
    return json.load(file) if file else None
