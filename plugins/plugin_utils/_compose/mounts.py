# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What is mounted into the containers of a service: volumes, devices, configs and secrets."""

from __future__ import annotations

import posixpath
import re
from typing import Any

from ...module_utils._core import values
from .kinds import FLAG, PAIRS, SIZE, TEXT, Kind, choice, invalid, listed, options, text
from .model import Json, Place

_DRIVE = r"(?:[A-Za-z]:(?=[\\/]))?"
_SHORT = re.compile(rf"(?:(?P<source>{_DRIVE}[^:]+):)?(?P<target>{_DRIVE}[\\/][^:]*)(?::(?P<options>[^:]*))?")
_HOST_PATH = re.compile(r"[./~\\]|[A-Za-z]:[\\/]")
PROPAGATION = ("private", "rprivate", "shared", "rshared", "slave", "rslave")
_OPTIONS: dict[str, Json] = {
    "rw": {},
    "ro": {"read_only": True},
    "nocopy": {"volume": {"nocopy": True}},
    **{word: {"bind": {"selinux": word}} for word in ("z", "Z")},
    **{word: {"bind": {"propagation": word}} for word in PROPAGATION},
    **{word: {"consistency": word} for word in ("consistent", "cached", "delegated")},
}
"""What the options of the short syntax are in the long syntax."""


def permissions(value: Any, place: Place) -> int:
    """The permission bits of a file. YAML reads 0440 as an octal number, and "0440" is a string."""
    try:
        return values.permissions(value)
    except ValueError as error:
        raise invalid(place, str(error), value) from None


_LONG = options(
    {
        "type": choice("volume", "bind", "tmpfs", "image", "npipe", "cluster"),
        "source": TEXT,
        "target": TEXT,
        "read_only": FLAG,
        "consistency": TEXT,
        "bind": options(
            {
                "propagation": choice(*PROPAGATION),
                "create_host_path": FLAG,
                "recursive": choice("enabled", "disabled", "writable", "readonly"),
                "selinux": choice("z", "Z"),
            }
        ),
        "volume": options({"labels": PAIRS, "nocopy": FLAG, "subpath": TEXT}),
        "tmpfs": options({"size": SIZE, "mode": Kind(permissions)}),
        "image": options({"subpath": TEXT}),
    },
    required="type",
)


def _parse_volume(value: Any, place: Place) -> Json:
    found = _LONG.parse(value, place) if isinstance(value, dict) else _parse_short(text(value, place), place)
    if not found.get("target"):
        raise place.error("the option target is missing. Add the path in the container.")
    if found["type"] == "bind":
        if not found.get("source"):
            raise place.error("a bind mount has no source. Add the path on the host.")
        found["source"] = place.absolute(found["source"])
    return found


def _parse_short(value: str, place: Place) -> Json:
    match = _SHORT.fullmatch(value)
    if match is None:
        raise invalid(place, "VOLUME:/path/in/container or /path/on/host:/path/in/container, and :ro for a read-only mount", value)
    source = match["source"]
    on_host = source and _HOST_PATH.match(source)
    found: Json = {"type": "bind" if on_host else "volume", **({"source": source} if source else {}), "target": match["target"]}
    for word in filter(None, (match["options"] or "").split(",")):
        if word not in _OPTIONS:
            place.warn(f"the mount option {word} is unknown and ignored. Remove it.")
        for name, each in _OPTIONS.get(word, {}).items():
            found[name] = {**found.get(name, {}), **each} if isinstance(each, dict) else each
    return found


def _parse_device(value: Any, place: Place) -> Json:
    if isinstance(value, dict):
        found: Json = _DEVICE.parse(value, place)
    else:
        found = dict(zip(("source", "target", "permissions"), text(value, place).split(":")))
    return {"source": found["source"], "target": found["source"], "permissions": "rwm", **found}


_DEVICE = options({"source": TEXT, "target": TEXT, "permissions": TEXT}, required="source")
_REFERENCE = options(
    {"source": TEXT, "target": TEXT, "uid": TEXT, "gid": TEXT, "mode": Kind(permissions)},
    required="source",
    short=lambda value, place: {"source": text(value, place)},
)


def _target(mount: Json, folder: str = "/") -> str:
    """The path in the container. Relative paths of secrets begin at /run/secrets, those of configs at /."""
    return posixpath.normpath(posixpath.join(folder, mount.get("target") or mount["source"]))


VOLUMES = listed(Kind(_parse_volume), _target, "target")
DEVICES = listed(Kind(_parse_device), _target)
CONFIGS = listed(_REFERENCE, _target, "target")
SECRETS = listed(_REFERENCE, lambda each: _target(each, "/run/secrets"), "target")
