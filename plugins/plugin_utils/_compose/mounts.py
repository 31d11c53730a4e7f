# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What is mounted into the containers of a service: volumes, devices, configs and secrets."""

import posixpath
import re
from typing import Any

from ...module_utils._base.core import values
from .kinds import FLAG, PAIRS, SIZE, TEXT, Kind, choice, invalid, listed, options, text
from .model import Json, Place
from .scalars import Plain, number_of

_DRIVE = r"(?:[A-Za-z]:(?=[\\/]))?"
_SHORT = re.compile(rf"(?:(?P<source>{_DRIVE}[^:]+):)?(?P<target>{_DRIVE}[\\/][^:]*)(?::(?P<options>[^:]*))?")
_HOST_PATH = re.compile(r"[./~\\]|[A-Za-z]:[\\/]")
PROPAGATION = ("private", "rprivate", "shared", "rshared", "slave", "rslave")
_OPTIONS: dict[str, Json] = {
    "rw": {"read_only": False},
    "ro": {"read_only": True},
    "nocopy": {"volume": {"nocopy": True}},
    **{word: {"bind": {"selinux": word}} for word in ("z", "Z")},
    **{word: {"bind": {"propagation": word}} for word in PROPAGATION},
    **{word: {"consistency": word} for word in ("consistent", "cached", "delegated")},
}
"""What the options of the short syntax are in the long syntax."""
_TMPFS_DEFAULTS = ("", "defaults", "nosuid", "nodev", "rprivate", "noatime", "relatime")
"""The Engine mounts each tmpfs with these options, or they change nothing that a program needs."""


def permissions(value: Any, place: Place) -> int:
    """Return the permission bits of a file. 0440 and "0440" are octal. Docker reads 440 as a decimal number, which is the mode 0670."""
    number = number_of(value) if isinstance(value, Plain) else None
    if isinstance(number, int) and re.fullmatch("[1-9][0-9]*", value) and not _usual(f"{number:o}"):
        if re.fullmatch("[0-7]{3,4}", value):
            return int(value, 8)
        place.doubt(f"{value} is a decimal number, and so the mode 0{number:o}. Write a mode with a leading zero, such as 0440.")
    try:
        return values.permissions(f"{number:04o}" if isinstance(number, int) else text(value, place).replace("0o", "0", 1))
    except ValueError:
        raise invalid(place, "a file mode such as 0440", value) from None


def _usual(octal: str) -> bool:
    """Return whether a mode is one that people choose, and that tools write as a decimal number: 292 for 0444."""
    return bool(re.fullmatch("400|44[04]|500|55[05]|600|64[04]|66[046]|700|711|75[05]|77[057]|1777", octal))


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
    if found.get("bind", {}).get("recursive") in ("readonly", "writable"):
        place.doubt("Docker decides whether the mounts below the source are writable. Remove `recursive`, or set it to disabled.")
    return found


def _parse_short(value: str, place: Place) -> Json:
    match = _SHORT.fullmatch(value)
    if match is None:
        raise invalid(place, "VOLUME:/path/in/container or /path/on/host:/path/in/container, and :ro for a read-only mount", value)
    place.tally.count(place, value.count(","))
    source = match["source"]
    on_host = source and _HOST_PATH.match(source)
    found: Json = {"type": "bind" if on_host else "volume"}
    if source:
        found["source"] = source
    found["target"] = match["target"]
    words = dict.fromkeys(filter(None, (match["options"] or "").split(",")))
    if "ro" in words and "rw" in words:
        place.doubt("the mount options ro and rw exclude each other. Remove one of them.")
    for word in words:
        if word not in _OPTIONS and not source:
            raise invalid(place, "an absolute path in the container, such as /path/on/host:/data", value)
        if word not in _OPTIONS:
            place.doubt(f"the mount option {word} is unknown. Write ro for a read-only mount, or remove it.")
        for name, setting in _OPTIONS.get(word, {}).items():
            if isinstance(setting, dict):
                found[name] = {**found.get(name, {}), **setting}
            else:
                found[name] = setting
    return found


def _parse_tmpfs(value: Any, place: Place) -> Json:
    """Parse an entry of the option `tmpfs`: a path, and options of mount(8) after a colon. Of two opposite options, the later one counts.

    For services, the Engine accepts only `exec` and `noexec`, and rejects every task with another option (moby, validTmpfsOptions).
    """
    target, _colon, words = text(value, place).partition(":")
    found: Json = {"target": target}
    place.tally.count(place, words.count(","))
    for word in words.split(","):
        name, _equals, content = word.partition("=")
        if name in ("size", "mode"):
            found[name] = SIZE.parse(content, place) if name == "size" else permissions(content, place)
        elif word in ("exec", "noexec"):
            found["options"] = [word]
        elif word in ("ro", "rw"):
            found["read_only"] = word == "ro"
        elif word not in _TMPFS_DEFAULTS:
            fix = "Remove it, and leave out `mode`, so that all users can write" if name in ("uid", "gid") else "Remove it"
            place.doubt(f"Docker Swarm does not support the tmpfs option {name}. {fix}.")
    return found


def _parse_device(value: Any, place: Place) -> Json:
    if isinstance(value, dict):
        found: Json = _DEVICE.parse(value, place)
    else:
        found = dict(zip(("source", "target", "permissions"), text(value, place).split(":"), strict=False))
    return {"source": found["source"], "target": found["source"], "permissions": "rwm", **found}


_DEVICE = options({"source": TEXT, "target": TEXT, "permissions": TEXT}, required="source")
_REFERENCE = options(
    {"source": TEXT, "target": TEXT, "uid": TEXT, "gid": TEXT, "mode": Kind(permissions)},
    required="source",
    short=lambda value, place: {"source": text(value, place)},
)


def _target(mount: Json, folder: str = "/") -> str:
    """Return the path in the container. Relative paths of secrets begin at /run/secrets, those of configs at /."""
    return posixpath.normpath(posixpath.join(folder, mount.get("target") or mount["source"]))


VOLUMES = listed(Kind(_parse_volume), _target, "target")
TMPFS = listed(Kind(_parse_tmpfs), lambda mount: mount["target"], "target")
DEVICES = listed(Kind(_parse_device), _target)
CONFIGS = listed(_REFERENCE, _target, "target")
SECRETS = listed(_REFERENCE, lambda secret: _target(secret, "/run/secrets"), "target")
