# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The mounts and the devices of a standalone container.

Docker has three lists of mounts: Mounts (`--mount`), Binds (`--volume`) and Tmpfs (`--tmpfs`). The option reads all, and prefers the first.
"""

from __future__ import annotations

import posixpath
import re
from collections.abc import Mapping
from contextlib import suppress
from dataclasses import replace
from typing import Any

from ..._base.core.records import Entries, Entry, Records
from ..._base.core.table import Json, Row, Unfit, dig, nested
from ..._base.core.values import TEXT, permissions, size
from ..spec import mounts

ANONYMOUS = re.compile("[0-9a-f]{64}")
"""The name that Docker gives to a volume without one."""


def _from_bind(text: str) -> Json:
    source, target, words = (*text.split(":"), "", "")[:3]
    if not target:
        return {"Type": "volume", "Target": source}
    options = words.split(",")
    found: Json = {"Type": "bind" if source.startswith("/") else "volume", "Source": source, "Target": target, "ReadOnly": "ro" in options}
    found.update(("BindOptions", {"Propagation": option}) for option in options if option in mounts.PROPAGATIONS)
    return {**found, "VolumeOptions": {"NoCopy": True}} if "nocopy" in options else found


def _from_tmpfs(target: str, text: str) -> Json:
    words = dict(word.partition("=")[::2] for word in text.split(","))
    options: Json = {"Options": [["exec"]]} if "exec" in words else {}
    for name, key, parse in (("size", "SizeBytes", size), ("mode", "Mode", permissions)):
        # a size can be in percent
        with suppress(KeyError, ValueError):
            options[key] = parse(words[name])
    return {"Type": "tmpfs", "Target": target, "ReadOnly": "ro" in words, "TmpfsOptions": options}


def _texts(document: Mapping[str, Any]) -> list[tuple[Json, list[str]]]:
    """Return the mounts in Binds and Tmpfs, each with its options.

    Omits the anonymous volumes that an earlier container has handed over.
    """
    host = document.get("HostConfig") or {}
    binds = [bind for bind in host.get("Binds") or () if not ANONYMOUS.fullmatch(bind.partition(":")[0])]
    found = [(_from_bind(bind), "".join(bind.split(":")[2:])) for bind in binds]
    found += [(_from_tmpfs(target, text), text) for target, text in (host.get("Tmpfs") or {}).items()]
    return [(mount, [*filter(None, words.split(","))]) for mount, words in found]


def _listed(document: Mapping[str, Any]) -> list[Json]:
    from_texts = [mount for mount, _words in _texts(document)]
    return [*(dig(document, ("HostConfig", "Mounts")) or ()), *from_texts]


def _words(mount: Json) -> list[str] | None:
    """Return the options of a mount in the form of Binds or Tmpfs. None if it has one that only Mounts can have."""
    bind, volume, tmpfs = (mount.get(f"{kind}Options") or {} for kind in ("Bind", "Volume", "Tmpfs"))
    if any(value for key, value in {**bind, **volume}.items() if key not in ("Propagation", "NoCopy")):
        return None
    words = []
    if mount.get("ReadOnly"):
        words.append("ro")
    if bind.get("Propagation"):
        words.append(bind["Propagation"])
    if volume.get("NoCopy"):
        words.append("nocopy")
    if tmpfs.get("SizeBytes"):
        words.append(f"size={tmpfs['SizeBytes']}")
    if tmpfs.get("Mode"):
        words.append(f"mode={tmpfs['Mode']:o}")
    return words + ["=".join(pair) for pair in tmpfs.get("Options") or ()]


def other_options(document: Mapping[str, Any]) -> dict[str, list[str]]:
    """Return the options of mounts for which an entry has no form, such as Z and uid=33, by target."""
    found = {}
    for mount, words in _texts(document):
        known = {"rw", "noexec", *(word.partition("=")[0] for word in _words(mount) or ())}
        found[mount["Target"]] = [word for word in words if word.partition("=")[0] not in known]
    return {target: words for target, words in found.items() if words}


def _put(document: Json, value: Entries) -> None:
    """Set the mounts. A mount with other options stays in Binds or Tmpfs, since Mounts cannot have them."""
    others = other_options(document)
    types = {mount["Target"]: mount["Type"] for mount in _listed(document)}
    host: Json = {"Mounts": [], "Binds": [], "Tmpfs": {}}
    for mount in mounts.MOUNTS.put(_listed(document), value):
        target, words = mount["Target"], _words(mount)
        if target not in others or words is None or mount["Type"] != types[target] or ":" in mount.get("Source", ""):
            host["Mounts"].append(mount)
        elif mount["Type"] == "tmpfs":
            own = [word for word in others[target] if not any(given.startswith(word.partition("=")[0] + "=") for given in words)]
            host["Tmpfs"][target] = ",".join([*words, *own])
        elif mount.get("Source") and not ANONYMOUS.fullmatch(mount["Source"]):
            host["Binds"].append(f"{mount['Source']}:{target}:{','.join([*words, *others[target]])}")
        else:
            host["Mounts"].append(mount)
    nested(document, ("HostConfig",)).update(host)


MOUNTS = replace(mounts.MOUNTS.row("mounts", "HostConfig/Mounts"), get=lambda document: mounts.MOUNTS.read(_listed(document)), put=_put)


def clean_path(path: str) -> str:
    """Return an absolute path as Docker stores it (filepath.Clean of Go)."""
    return posixpath.normpath("/" + path.lstrip("/"))


def _targets(document: Mapping[str, Any]) -> set[str]:
    return {clean_path(mount["Target"]) for mount in _listed(document)}


def _anonymous(container: Mapping[str, Any]) -> list[Json]:
    return [mount for mount in container.get("Mounts") or () if ANONYMOUS.fullmatch(mount.get("Name") or "")]


def keep_anonymous_volumes(document: Json, old: Mapping[str, Any]) -> None:
    """Give a new container the anonymous volumes of the `old` one. Docker would create empty ones, also for VOLUME of the image."""
    host = nested(document, ("HostConfig",))
    host["Binds"] = [bind for bind in host.get("Binds") or () if not ANONYMOUS.fullmatch(bind.partition(":")[0])]
    listed = _targets(document) | _targets(old)
    for mount in _anonymous(old):
        name, target = mount["Name"], mount["Destination"]
        for new_mount in host.get("Mounts") or ():
            if clean_path(new_mount["Target"]) == target and new_mount["Type"] == "volume" and not new_mount.get("Source"):
                new_mount["Source"] = name
        if target not in listed:
            host["Binds"].append(f"{name}:{target}" + (":ro" if mount.get("RW") is False else ""))


def all_mounts(document: Mapping[str, Any]) -> list[Json]:
    """Return the mounts of a container with its anonymous volumes, as far as these have a name yet."""
    binds = [bind for bind in dig(document, ("HostConfig", "Binds")) or () if ANONYMOUS.fullmatch(bind.partition(":")[0])]
    mounts = {clean_path(mount["Target"]): mount for mount in (*_listed(document), *map(_from_bind, binds))}
    for volume in _anonymous(document):
        mounts[volume["Destination"]] = {"Type": "volume", "Source": volume["Name"], "ReadOnly": volume.get("RW") is False}
    for target, mount in mounts.items():
        source = mount.get("Source") or ""
        mounts[target] = {**mount, "Target": target, "Source": clean_path(source) if source.startswith("/") else source}
    return list(mounts.values())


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
