# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The options of a volume (GET /volumes) and of a folder, and the mounts that depend on them."""

from __future__ import annotations

import posixpath
import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any

from ..._base.core.errors import InvalidEntry, InvalidOption, OptionErrors, SwarmError, at
from ..._base.core.item import Item, check_labels, parse_items
from ..._base.core.stack import labels_row
from ..._base.core.table import Row, Table, parse, read
from ..._base.core.values import LABELS, TEXT
from ..spec.file_mode import FILE_MODE
from ..spec.model import SERVICE
from ..spec.volume_names import TEMPLATE, VOLUME_NAME

_OF_ONE_TASK = re.compile(r"\.Task\.(ID|Name)\b")
DRIVER = replace(TEXT, same=lambda requested, found: requested.removesuffix(":latest") == str(found).removesuffix(":latest"))

VOLUME: Table = (
    Row("driver", "Driver", DRIVER, absent="local", mutable=False),
    Row("driver_opts", "Options", LABELS, absent={}, mutable=False),
    replace(labels_row("labels", "Labels"), mutable=False),
)
FOLDER: Table = (Row("owner", "", TEXT), Row("group", "", TEXT), Row("mode", "", FILE_MODE))
OF_USER = tuple(row for row in SERVICE if row.option in ("mode", "replicas", "mounts", "placement.constraints", "placement.platforms"))


def read_volume(document: Mapping[str, Any]) -> Item:
    """Parse a volume from an entry of GET /volumes."""
    return Item(str(document["Name"]), read(VOLUME, document), document=document)


def parse_volumes(entries: Sequence[Mapping[str, Any]]) -> tuple[tuple[Item, ...], tuple[Item, ...]]:
    """Parse the requested volumes, and the folders with their path as the name. Raises SwarmError for all entries that are not valid."""
    named = []
    for entry in entries:
        name = entry.get("name")
        if not name and entry.get("path"):
            name = posixpath.normpath(entry["path"])
        named.append({**entry, "name": name})

    volumes = []
    folders = []
    errors = OptionErrors()
    for entry, item in zip(entries, parse_items((*VOLUME, *FOLDER), named, "volumes")):
        with errors.collect():
            if bool(entry.get("name")) == bool(entry.get("path")):
                raise InvalidEntry(item.where, "an entry is a volume or a folder. Set either name or path.")
            if entry.get("path"):
                _check_folder(item, entry["path"])
                folders.append(item)
            else:
                _check_volume(item)
                volumes.append(item)
    errors.check()
    return tuple(volumes), tuple(folders)


def _check_volume(item: Item) -> None:
    _refuse_options(item, FOLDER, "folders, which have a path")
    if not VOLUME_NAME.fullmatch(item.name):
        raise InvalidOption(at(item.where, "name"), "two or more letters, digits, _, . or -. For a folder, use path", item.name)
    check_labels(item)


def _check_folder(item: Item, path: str) -> None:
    _refuse_options(item, VOLUME, "volumes, which have a name")
    if not item.name.startswith("/") or "\0" in item.name:
        raise InvalidOption(at(item.where, "path"), "an absolute path", path)
    if item.state == "absent":
        raise InvalidEntry(at(item.where, "state"), "no run removes a folder. Delete this entry, and remove the folder on the host.")


def _refuse_options(item: Item, options: Table, kind: str) -> None:
    for row in options:
        if row.option in item.values:
            raise InvalidEntry(at(item.where, row.option), f"this option is only for {kind}. Remove it.")


@dataclass(frozen=True)
class User:
    """A service or a container with the options of OF_USER.

    `name` is for messages ("service web"), and `service_name` for the templates in its mounts.
    """

    name: str
    values: Mapping[str, Any]
    service_name: str = ""


def parse_users(entries: Sequence[Mapping[str, Any]]) -> list[User]:
    """Return the services and containers whose options are valid. Their own plans report the others."""
    users = []
    for entry in entries:
        try:
            users.append(User(str(entry["name"]), parse(OF_USER, entry, ""), entry.get("service_name", "")))
        except SwarmError:
            continue
    return users


def service_user(service: Mapping[str, Any]) -> dict[str, Any]:
    """Return the entry for `parse_users` of a service in the long form. It has only what decides where its tasks need which volume."""
    mounts: list[dict[str, str]] = []
    for mount in service.get("mounts") or ():
        if mount.get("type", "volume") == "volume" and mount.get("source"):
            mounts.append({"source": mount["source"], "target": f"/{len(mounts)}"})
    placement = service.get("placement") or {}
    return {
        "name": f"service {service['name']}",
        "service_name": service["name"],
        "mounts": mounts,
        "placement": {"constraints": placement.get("constraints"), "platforms": placement.get("platforms")},
    }


def mounts_volume(service: User, name: str) -> bool:
    """Return whether a task of a service can mount a volume."""
    for mount in service.values.get("mounts") or ():
        # no later task has the ID of an earlier one
        if _OF_ONE_TASK.search(mount["source"]):
            continue
        if re.fullmatch(_source_pattern(mount["source"], service.service_name), name):
            return True
    return False


def _source_pattern(source: str, service_name: str) -> str:
    """Return a regular expression for the volumes that the source of a mount can name. An unknown template can stand for any text."""
    known = {".Service.Name": re.escape(service_name), ".Task.Slot": "[0-9]+"}
    pattern = ""
    for part in TEMPLATE.split(source):
        if TEMPLATE.fullmatch(part):
            pattern += known.get(part.strip("{} \t"), ".*")
        else:
            pattern += re.escape(part)
    return pattern


def volume_of(mount: Mapping[str, Any]) -> dict[str, Any]:
    """Return the options with which Docker creates the volume of a mount. It ignores them if the volume exists."""
    return {option: mount[f"volume_options.{option}"] for option in ("driver", "driver_opts") if mount.get(f"volume_options.{option}")}


def bound_path(volume: Mapping[str, Any]) -> str:
    """Return the folder of the host that a volume of the driver local mounts, "" if none."""
    options = volume.get("driver_opts") or {}
    binds = volume.get("driver", "local") == "local" and {"bind", "rbind"} & set(options.get("o", "").split(","))
    return str(options.get("device", "")) if binds else ""


def is_local(volume: Mapping[str, Any]) -> bool:
    """Return whether Docker keeps the data on this host. With options, the driver local mounts something that other hosts can have, too."""
    return volume.get("driver", "local") == "local" and not volume.get("driver_opts")
