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

from .._core.errors import InvalidOption, OptionErrors, SwarmError
from .._core.item import Item, check_labels, parse_items
from .._core.stack import labels_row
from .._core.table import Row, Table, parse, read
from .._core.values import LABELS, TEXT
from .._services.file_mode import FILE_MODE
from .._services.model import SERVICE

_NAME = re.compile(r"[a-zA-Z0-9][a-zA-Z0-9_.-]+")
DRIVER = replace(TEXT, same=lambda requested, found: requested.removesuffix(":latest") == str(found).removesuffix(":latest"))

VOLUME: Table = (
    Row("driver", "Driver", DRIVER, absent="local", mutable=False),
    Row("driver_opts", "Options", LABELS, absent={}, mutable=False),
    replace(labels_row("labels", "Labels"), mutable=False),
)
FOLDER: Table = (Row("owner", "", TEXT), Row("group", "", TEXT), Row("mode", "", FILE_MODE))
OF_USER = tuple(row for row in SERVICE if row.option in ("mode", "replicas", "mounts", "placement.constraints", "placement.platforms"))


def read_volume(document: Mapping[str, Any]) -> Item:
    """A volume from an entry of GET /volumes."""
    return Item(str(document["Name"]), read(VOLUME, document), document=document)


def parse_volumes(entries: Sequence[Mapping[str, Any]]) -> tuple[tuple[Item, ...], tuple[Item, ...]]:
    """The requested volumes, and the folders with their path as the name. Raises SwarmError for all entries that are not valid."""
    named = [{**entry, "name": entry.get("name") or (entry.get("path") and posixpath.normpath(entry["path"]))} for entry in entries]
    items, errors = parse_items((*VOLUME, *FOLDER), named, "volumes"), OptionErrors()
    for entry, item in zip(entries, items):
        with errors.collect():
            _check(entry, item)
    errors.check()
    return tuple(each for each in items if each.name[0] != "/"), tuple(each for each in items if each.name[0] == "/")


def _check(entry: Mapping[str, Any], item: Item) -> None:
    if bool(entry.get("name")) == bool(entry.get("path")):
        raise SwarmError(f"{item.where}: an entry is a volume or a folder. Set either name or path.")
    for row in VOLUME if entry.get("path") else FOLDER:
        if row.option in item.values:
            kind = "volumes, which have a name" if entry.get("path") else "folders, which have a path"
            raise SwarmError(f"{item.where}.{row.option}: this option is only for {kind}. Remove it.")
    if entry.get("name") and not _NAME.fullmatch(item.name):
        raise InvalidOption(f"{item.where}.name", "two or more letters, digits, _, . or -. For a folder, use path", item.name)
    if entry.get("path") and (not item.name.startswith("/") or "\0" in item.name):
        raise InvalidOption(f"{item.where}.path", "an absolute path", entry["path"])
    if entry.get("path") and item.state == "absent":
        raise SwarmError(f"{item.where}.state: no run removes a folder. Delete this entry, and remove the folder on the host.")
    check_labels(item)


@dataclass(frozen=True)
class User:
    """A service or a container ("service web") with the options of OF_USER."""

    name: str
    values: Mapping[str, Any]


def parse_users(entries: Sequence[Mapping[str, Any]]) -> list[User]:
    """The services and containers whose options are valid. Their own plans report the others."""
    users = []
    for entry in entries:
        try:
            users.append(User(str(entry["name"]), parse(OF_USER, entry, "")))
        except SwarmError:
            continue
    return users


def service_user(service: Mapping[str, Any]) -> dict[str, Any]:
    """The entry for `parse_users` of a service in the long form. It has only what decides where its tasks need which volume."""
    volumes = [each for each in service.get("mounts") or () if each.get("type", "volume") == "volume" and each.get("source")]
    placement = {option: (service.get("placement") or {}).get(option) for option in ("constraints", "platforms")}
    mounts = [{"source": each["source"], "target": f"/{index}"} for index, each in enumerate(volumes)]
    return {"name": f"service {service['name']}", "mounts": mounts, "placement": placement}


def mounts_volume(service: User, name: str) -> bool:
    """Whether a task of a service can mount a volume. A template can stand for any text, but no later task has the ID of an earlier one."""
    for mount in service.values.get("mounts") or ():
        source = re.sub(r"{{\s*\.Service\.Name\s*}}", service.name.partition(" ")[2], mount["source"])
        pattern = ".*".join(map(re.escape, re.split("{{.*?}}", re.sub(r"{{\s*\.Task\.Slot\s*}}", "\0", source))))
        if not re.search(r"\.Task\.(ID|Name)\b", source) and re.fullmatch(pattern.replace("\0", "[0-9]+"), name):
            return True
    return False


def volume_of(mount: Mapping[str, Any]) -> dict[str, Any]:
    """The options with which Docker creates the volume of a mount. It ignores them if the volume exists."""
    return {option: mount[f"volume_options.{option}"] for option in ("driver", "driver_opts") if mount.get(f"volume_options.{option}")}


def bound_path(volume: Mapping[str, Any]) -> str:
    """The folder of the host that a volume of the driver local mounts, "" if none."""
    options = volume.get("driver_opts") or {}
    binds = volume.get("driver", "local") == "local" and {"bind", "rbind"} & set(options.get("o", "").split(","))
    return str(options.get("device", "")) if binds else ""


def is_local(volume: Mapping[str, Any]) -> bool:
    """Whether Docker keeps the data on this host. With options, the driver local mounts something that other hosts can have, too."""
    return volume.get("driver", "local") == "local" and not volume.get("driver_opts")
