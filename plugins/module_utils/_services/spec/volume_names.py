# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Names of volumes that a swarm accepts, but the driver local does not. Docker stops the old task, and rejects each new one."""

from __future__ import annotations

import re
from collections.abc import Sequence

from ..._base.core.errors import at
from ..._base.core.item import Item
from ..._base.core.plan import Problem
from ..._base.core.table import Document, dig

VOLUME_NAME = re.compile(r"[a-zA-Z0-9][a-zA-Z0-9_.-]+")
TEMPLATE = re.compile(r"({{.*?}})")
FIX = "use two or more letters, digits, _, . or -, and begin with a letter or a digit. For a folder, use its absolute path"


def check_volume_names(entry: Item, spec: Document, current: Item | None, nodes: Sequence[Item]) -> tuple[list[Problem], list[str]]:
    """Return the problems for such names that are new in the `spec` of a service, or warnings if a volume plugin can have them."""
    known = _invalid_names(current.document.get("Spec", {})) if current else set()
    names = sorted(_invalid_names(spec) - known)
    problems = [Problem(at(entry.where, "mounts"), f"Docker cannot create a local volume with the name {name!r}", FIX) for name in names]
    # a mount without a driver takes an existing volume of any driver
    may_exist = not nodes or any(map(_has_volume_plugin, nodes))
    return ([], [str(problem) for problem in problems]) if may_exist else (problems, [])


def _invalid_names(spec: Document) -> set[str]:
    mounts = dig(spec, ("TaskTemplate", "ContainerSpec", "Mounts")) or ()
    names = {mount.get("Source") for mount in mounts if _is_local_volume(mount)}
    return {name for name in names if name and not VOLUME_NAME.fullmatch(TEMPLATE.sub("any", name))}


def _is_local_volume(mount: Document) -> bool:
    driver = dig(mount, ("VolumeOptions", "DriverConfig", "Name")) or "local"
    return mount.get("Type") == "volume" and driver == "local"


def _has_volume_plugin(node: Item) -> bool:
    plugins = dig(node.document, ("Description", "Engine", "Plugins")) or ()
    return any(plugin["Type"] == "Volume" and plugin["Name"] != "local" for plugin in plugins)
