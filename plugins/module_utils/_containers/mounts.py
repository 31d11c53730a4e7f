# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The mounts and the devices of a standalone container.

Docker has three lists of mounts: Mounts (`--mount`), Binds (`--volume`) and Tmpfs (`--tmpfs`). The option reads all, and writes the first.
"""

from __future__ import annotations

import posixpath
import re
from collections.abc import Mapping
from contextlib import suppress
from dataclasses import replace
from typing import Any

from .._core.records import Entries, Entry, Records
from .._core.table import Json, Row, Unfit, nested
from .._core.values import TEXT, permissions, size
from .._services import mounts

ANONYMOUS = re.compile("[0-9a-f]{64}")
"""The name that Docker gives to a volume without one."""


def _from_bind(text: str) -> Json:
    source, target, words = (*text.split(":"), "", "")[:3]
    if not target:
        return {"Type": "volume", "Target": source}
    options = words.split(",")
    found: Json = {"Type": "bind" if source.startswith("/") else "volume", "Source": source, "Target": target, "ReadOnly": "ro" in options}
    found.update(("BindOptions", {"Propagation": each}) for each in options if each in mounts.PROPAGATIONS)
    return {**found, "VolumeOptions": {"NoCopy": True}} if "nocopy" in options else found


def _from_tmpfs(target: str, text: str) -> Json:
    words = dict(word.partition("=")[::2] for word in text.split(","))
    options: Json = {"Options": [["exec"]]} if "exec" in words else {}
    for name, key, parse in (("size", "SizeBytes", size), ("mode", "Mode", permissions)):
        # a size can be in percent
        with suppress(KeyError, ValueError):
            options[key] = parse(words[name])
    return {"Type": "tmpfs", "Target": target, "ReadOnly": "ro" in words, "TmpfsOptions": options}


def _listed(document: Mapping[str, Any]) -> list[Json]:
    """All mounts, except for the anonymous volumes that an earlier container has handed over."""
    host = document.get("HostConfig") or {}
    binds = [_from_bind(each) for each in host.get("Binds") or () if not ANONYMOUS.fullmatch(each.partition(":")[0])]
    return [*(host.get("Mounts") or ()), *binds, *(_from_tmpfs(*each) for each in (host.get("Tmpfs") or {}).items())]


def _put(document: Json, value: Entries) -> None:
    nested(document, ("HostConfig",)).update(Mounts=mounts.MOUNTS.put(_listed(document), value), Binds=[], Tmpfs={})


MOUNTS = replace(mounts.MOUNTS.row("mounts", "HostConfig/Mounts"), get=lambda document: mounts.MOUNTS.read(_listed(document)), put=_put)


def keep_anonymous_volumes(document: Json, old: Mapping[str, Any]) -> None:
    """Give a new container the anonymous volumes of the `old` one. Docker would create empty ones, also for VOLUME of the image."""
    host = nested(document, ("HostConfig",))
    host["Binds"] = [each for each in host.get("Binds") or () if not ANONYMOUS.fullmatch(each.partition(":")[0])]
    targets, earlier = ({posixpath.normpath(each["Target"]) for each in _listed(one)} for one in (document, old))
    for mount in old.get("Mounts") or ():
        name, target = str(mount.get("Name") or ""), mount["Destination"]
        if not ANONYMOUS.fullmatch(name):
            continue
        for each in host.get("Mounts") or ():
            if posixpath.normpath(each["Target"]) == target and each["Type"] == "volume" and not each.get("Source"):
                each["Source"] = name
        if target not in targets | earlier:
            host["Binds"].append(f"{name}:{target}")


def _device(entry: Entry, place: str) -> Entry:
    found = Entry({"target": entry["source"], "permissions": "rwm", **entry})
    for option in ("source", "target"):
        if not found[option].startswith("/"):
            raise Unfit("an absolute path such as /dev/ttyUSB0", f"{place}.{option}", found[option])
    if not re.fullmatch("[rwm]{1,3}", found["permissions"]):
        raise Unfit("the letters r, w and m", f"{place}.permissions", found["permissions"])
    return found


DEVICES = Records(
    (Row("source", "PathOnHost", TEXT), Row("target", "PathInContainer", TEXT), Row("permissions", "CgroupPermissions", TEXT)),
    ("target",),
    required=("source",),
    complete=_device,
).row("devices", "HostConfig/Devices")
