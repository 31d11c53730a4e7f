# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The mounts of a service.

The API has more bind options for containers, but a swarm ignores them: CreateMountpoint, ReadOnlyNonRecursive and
ReadOnlyForceRecursive (moby daemon/cluster/convert/container.go up to August 2026).
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any

from ..._base.core.records import Entry, Records
from ..._base.core.table import Kind, Row, Table, Unfit
from ..._base.core.values import BOOLEAN, LABELS, SIZE, TEXT, choice, words
from .file_mode import FILE_MODE

TYPES = ("bind", "volume", "tmpfs", "npipe", "cluster")
SECTIONS = {"bind_options": "bind", "volume_options": "volume", "tmpfs_options": "tmpfs"}
TMPFS_DEFAULT = ("noexec",)
PROPAGATIONS = ("private", "rprivate", "shared", "rshared", "slave", "rslave")

PROPAGATION = replace(choice(*PROPAGATIONS), same=lambda requested, found: (requested or "rprivate") == (found or "rprivate"))


def _tmpfs_words(value: Any) -> tuple[str, ...]:
    """Parse the options of a tmpfs.

    The Engine accepts any option for a service, but rejects its tasks (moby daemon/volume/mounts: validTmpfsOptions).
    """
    for word in words(value):
        if word not in ("exec", "noexec"):
            others = "A tmpfs is always nosuid and nodev. Set `size` and `mode` beside `options`, such as `mode: '1777'` for all users"
            raise Unfit(f"exec or noexec, since Docker starts no task with another option. {others}", "", [word])
    return tuple(sorted(words(value)))


def _read_tmpfs(value: Sequence[Sequence[str]]) -> tuple[str, ...]:
    return tuple(sorted("=".join(pair) for pair in value))


def _write_tmpfs(value: Sequence[str]) -> list[list[str]]:
    return [word.split("=", 1) for word in value]


def _same_tmpfs(requested: Sequence[str], found: Any) -> bool:
    return (tuple(requested) or TMPFS_DEFAULT) == (tuple(found or ()) or TMPFS_DEFAULT)


def without_defaults(mounts: Sequence[Entry]) -> list[dict[str, Any]]:
    """Return the mounts without `noexec`, which also an Engine without options for a tmpfs applies."""
    return [{option: value for option, value in mount.items() if value != TMPFS_DEFAULT} for mount in mounts]


TMPFS_OPTIONS = Kind("list", _tmpfs_words, list, _read_tmpfs, _write_tmpfs, _same_tmpfs, elements="str")
ROWS: Table = (
    Row("target", "Target", TEXT),
    Row("type", "Type", choice(*TYPES)),
    Row("source", "Source", TEXT, absent=""),
    Row("read_only", "ReadOnly", BOOLEAN, absent=False, quiet=True),
    Row("bind_options.propagation", "BindOptions/Propagation", PROPAGATION, absent=""),
    Row("bind_options.non_recursive", "BindOptions/NonRecursive", BOOLEAN, absent=False, quiet=True),
    Row("volume_options.no_copy", "VolumeOptions/NoCopy", BOOLEAN, absent=False, quiet=True),
    Row("volume_options.labels", "VolumeOptions/Labels", LABELS, absent={}),
    Row("volume_options.driver", "VolumeOptions/DriverConfig/Name", TEXT, absent=""),
    Row("volume_options.driver_opts", "VolumeOptions/DriverConfig/Options", LABELS, absent={}),
    Row("volume_options.subpath", "VolumeOptions/Subpath", TEXT, absent="", since=(1, 45)),
    Row("tmpfs_options.size", "TmpfsOptions/SizeBytes", SIZE, absent=0),
    Row("tmpfs_options.mode", "TmpfsOptions/Mode", FILE_MODE, absent=0),
    Row("tmpfs_options.options", "TmpfsOptions/Options", TMPFS_OPTIONS, absent=(), since=(1, 46)),
)


def _check(entry: Entry, place: str) -> Entry:
    """Raise Unfit for a mount that the Engine accepts for a service, but with which no task could start."""
    kind, source, target = entry.get("type"), str(entry.get("source") or ""), str(entry["target"])
    if kind != "npipe" and not _absolute(target):
        raise Unfit("an absolute path", f"{place}.target", target)
    if kind is None and _absolute(source):
        raise Unfit("`type: bind` for a directory on the node", place, source)
    if kind == "bind" and not _absolute(source):
        raise Unfit("an absolute path on the node", f"{place}.source", source)
    if kind == "volume" and _absolute(source):
        raise Unfit("the name of a volume, or `type: bind` for a path", f"{place}.source", source)
    if kind == "tmpfs" and source:
        raise Unfit("no source for a mount of type tmpfs", f"{place}.source", source)
    for option in entry:
        section, dot, _name = option.partition(".")
        if dot and kind is not None and SECTIONS[section] != kind:
            raise Unfit(f"{section} only for type {SECTIONS[section]}, not {kind}", f"{place}.{section}", _section(entry, section))
    return entry


def _absolute(path: str) -> bool:
    """Return whether a path is absolute on Linux or Windows. For Windows, a drive letter or a pipe is enough."""
    return path.startswith(("/", "\\")) or path[1:2] == ":"


def _section(entry: Mapping[str, Any], section: str) -> dict[str, Any]:
    return {option.partition(".")[2]: value for option, value in entry.items() if option.startswith(f"{section}.")}


def _of_its_type(entry: Entry) -> Entry:
    """Omit the sections of other types. An entry that was read has their defaults, and the Engine rejects even an empty section."""
    own = Entry()
    for option, value in entry.items():
        section, dot, _name = option.partition(".")
        if not dot or entry.get("type") in (None, SECTIONS[section]):
            own[option] = value
    return own


MOUNTS = Records(ROWS, ("target",), fresh={"Type": "volume"}, renewed=("type",), complete=_check, writable=_of_its_type)
