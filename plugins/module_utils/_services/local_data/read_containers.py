# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds where the running containers of this node have their databases, from their mounts and their image."""

from __future__ import annotations

import os
import re
from collections.abc import Sequence
from contextlib import suppress

from ..._base.core.docker_names import SERVICE_LABEL
from ..._base.core.errors import EngineError
from ..._base.core.table import Document, Json
from ..._base.engine.client import Engine
from .database_mounts import Files
from .layouts import layout_of
from .risks import LooseDatabase

_ANONYMOUS = re.compile("[0-9a-f]{64}")


def read_loose_database(engine: Engine, listed: Document) -> LooseDatabase | None:
    """Examine an entry of GET /containers/json. Only a task with an anonymous volume or a known image costs calls."""
    service = (listed.get("Labels") or {}).get(SERVICE_LABEL)
    mounts = [_as_in_spec(mount) for mount in listed.get("Mounts") or ()]
    has_anonymous = any(mount["Type"] == "volume" and not mount["Source"] for mount in mounts)
    by_name = layout_of(str(listed.get("Image") or ""), {}, ())
    if not service or not (has_anonymous or (by_name.certain and not by_name.volumes)):
        return None
    # the task can have ended meanwhile
    with suppress(EngineError):
        files = _read_files(engine, listed, mounts)
        if files.lacks_volume and _is_in_use(listed, files):
            misplaced = [data.target for data in files.misplaced]
            return LooseDatabase(service, files.folder, files.right_target, misplaced, Files(files.spec).folder_is_certain)
    return None


def read_database_place(engine: Engine, listed: Document) -> str:
    """Return where the server of a container stores its database, "" if it runs none. Only one that resembles a database costs calls."""
    mounts = [_as_in_spec(mount) for mount in listed.get("Mounts") or ()]
    if Files(_spec({"Image": listed.get("Image") or ""}, {}, mounts)).databases:
        with suppress(EngineError):
            return _read_files(engine, listed, mounts).server_place
    return ""


def _read_files(engine: Engine, listed: Document, mounts: Sequence[Json]) -> Files:
    config = engine.get(f"/containers/{listed['Id']}/json")["Config"]
    image = engine.get(f"/images/{listed['ImageID']}/json").get("Config") or {}
    return Files(_spec(config, image, mounts), image)


def _is_in_use(listed: Document, files: Files) -> bool:
    """Return whether the server writes to its default folder. An empty volume there shows that its configuration names another one."""
    for mount in listed.get("Mounts") or ():
        if mount["Destination"] == files.right_target and mount.get("Source"):
            with suppress(OSError):
                return bool(os.listdir(mount["Source"]))
    return files.folder_is_certain or not files.misplaced


def _as_in_spec(mount: Document) -> Json:
    source = str(mount.get("Name") or mount.get("Source") or "")
    if _ANONYMOUS.fullmatch(source):
        source = ""
    return {"Type": mount.get("Type"), "Source": source, "Target": mount.get("Destination"), "ReadOnly": mount.get("RW") is False}


def _spec(config: Document, image: Document, mounts: Sequence[Json]) -> Json:
    """Return the spec of the task. The Config of its container also has all values of the image."""
    container = {"Image": config["Image"], "Env": config.get("Env"), "Mounts": mounts}
    for own, key in (("Command", "Entrypoint"), ("Args", "Cmd")):
        if config.get(key) != image.get(key):
            container[own] = config.get(key)
    return {"TaskTemplate": {"ContainerSpec": container}}
