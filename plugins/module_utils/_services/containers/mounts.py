# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The mounts and the devices of a standalone container.

Docker has three lists of mounts: Mounts (`--mount`), Binds (`--volume`) and Tmpfs (`--tmpfs`). The option reads all, and prefers the first.
"""

from __future__ import annotations

import posixpath
import re
from collections.abc import Iterator, Mapping
from contextlib import suppress
from dataclasses import replace
from typing import Any

from ..._base.core.records import Entries, Entry, Records
from ..._base.core.table import Json, Row, Unfit, dig, nested
from ..._base.core.values import TEXT, permissions, size
from ..spec import mounts
from ..spec.local_data import ABANDON_LABEL, LocalData, declares, is_within, written_data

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


def left_behind(document: Mapping[str, Any], old: Mapping[str, Any]) -> list[tuple[str, str]]:
    """Return the anonymous volumes of the `old` container, each with a path whose data the new one does not see.

    The new container does not mount the volume, or a new mount covers a folder in it.
    """
    host = document["HostConfig"]
    sources = {mount.get("Source") for mount in host.get("Mounts") or ()}
    sources.update(bind.partition(":")[0] for bind in host.get("Binds") or ())
    mounted = _targets(old) | {mount.get("Destination") or "" for mount in old.get("Mounts") or ()}
    found = []
    for mount in _anonymous(old):
        target = mount["Destination"]
        inner = [path for path in mounted if path.startswith(f"{target}/")]
        covered = [path for path in sorted(_targets(document) - mounted) if path.startswith(f"{target}/")]
        inner_prefixes = tuple(f"{path}/" for path in inner)
        paths = [path for path in covered if not path.startswith(inner_prefixes)]
        if mount["Name"] not in sources:
            paths = [target]
        found += [(mount["Name"], path) for path in paths]
    return found


def unseen(document: Mapping[str, Any], old: Mapping[str, Any]) -> Iterator[tuple[str, LocalData]]:
    """Yield each path at which the new container does not see what the `old` one has written to a named volume or a folder."""
    labels = dig(document, ("Config", "Labels"))
    before, after = ({"Labels": labels, "TaskTemplate": {"ContainerSpec": {"Mounts": _listed(each)}}} for each in (old, document))
    places = {(posixpath.normpath(mount.get("Source") or ""), clean_path(mount["Target"])) for mount in _listed(document)}
    added = [data for data in written_data(after) if data.has_state and clean_path(data.target) not in _targets(old)]
    for data in written_data(before):
        if not (data.has_state and data.source) or ANONYMOUS.fullmatch(data.source) or declares(after, ABANDON_LABEL, data):
            continue
        if (posixpath.normpath(data.source), clean_path(data.target)) in places:
            yield from ((new.target, data) for new in added if is_within(new.target, data.target))
        else:
            yield data.target, data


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
