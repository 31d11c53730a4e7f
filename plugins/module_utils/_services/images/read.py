# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads the images of a host, and what a manager knows about the images of services."""

from __future__ import annotations

import os
import shutil
from collections.abc import Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from typing import Any

from ..._base.core.errors import EngineError, EngineUnreachable, SwarmError
from ..._base.core.plan import Call
from ..._base.core.reconcile import PARALLEL_STEPS
from ..._base.core.table import dig
from ..._base.engine.client import Engine
from ..spec.image_names import in_containerd, registry_of
from .plan import Images, chain_ids, listed_as

CONTAINERD_ROOT = "/var/lib/containerd"


def read_images(engine: Engine, with_containers: bool) -> Images:
    """Read the images of this host."""
    listed = engine.get("/images/json", {"digests": "true"}) or ()
    ids = {name: str(image["Id"]) for image in listed for kind in ("RepoTags", "RepoDigests") for name in image.get(kind) or ()}
    containers = engine.get("/containers/json", {"all": "true"}) or () if with_containers else ()
    used = frozenset(str(container["ImageID"]) for container in containers)
    return Images({name: identity for name, identity in ids.items() if "<none>" not in name}, used)


def read_free_space(info: Mapping[str, Any]) -> int:
    """Read the free space for images in bytes."""
    folders = [str(info.get("DockerRootDir") or "/"), *([CONTAINERD_ROOT] if in_containerd(info) else [])]
    return min(shutil.disk_usage(folder).free for folder in [*filter(os.path.isdir, folders)] or ["/"])


def read_layers(engine: Engine, info: Mapping[str, Any]) -> list[str]:
    """Read the chain IDs of all layers of this host. Empty if Docker needs complete archives, because containerd stores its images."""
    if in_containerd(info):
        return []
    found: dict[str, None] = {}
    for image in engine.get("/images/json") or ():
        layers = dig(engine.get(f"/images/{image['Id']}/json"), ("RootFS", "Layers")) or ()
        found.update(dict.fromkeys(chain_ids(layers)))
    return list(found)


def read_digests(engine: Engine, names: Sequence[str], auth: Mapping[str, str]) -> tuple[dict[str, str], dict[str, SwarmError]]:
    """Read the digests of images in their registries, and the errors for the others, by name."""

    def read(name: str) -> str | SwarmError:
        try:
            answer = engine.do(Call("GET", f"/distribution/{listed_as(name)}/json", auth=auth.get(registry_of(name), "")))
        except (EngineError, EngineUnreachable) as error:
            return error
        return str(answer["Descriptor"]["digest"])

    with ThreadPoolExecutor(PARALLEL_STEPS) as pool:
        found = dict(zip(names, pool.map(read, names)))
    digests = {name: result for name, result in found.items() if isinstance(result, str)}
    return digests, {name: result for name, result in found.items() if not isinstance(result, str)}
