# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds the variables in the files of an inventory that no host gets."""

from __future__ import annotations

import difflib
import os
import re
from collections.abc import Collection, Iterator, Sequence
from contextlib import suppress
from pathlib import Path
from typing import NamedTuple

from ...module_utils._base.core.errors import SwarmError
from .._compose.read_files import read_text
from .._runtime.loaded_inventory import LoadedInventory
from .file_kinds import NOT_IN_USE, SUFFIXES, YAML_SUFFIXES, meant_parser
from .lost_keys import Lines, hides_entries, keys_below_vars, listed_entries, repeated_keys
from .source import short_path, where

GROUP_VARS, HOST_VARS = "group_vars", "host_vars"
_LIKE_VARS_FOLDER = re.compile(r"(group|host)s?[-_.]?vars?", re.IGNORECASE)
_TOP_KEY = re.compile(r"""(?:\{?|\s{0,4}(?="))["']?(\w+)["']?\s*:""")
_ANY_KEY = re.compile(r"""(\w+)["']?\s*[:=]""")


class Unused(NamedTuple):
    """The `places` of variables by their names. The `reason` includes the fix."""

    places: dict[str, str]
    reason: str
    is_replaced: bool = False
    """Ansible reads the file, and takes a later value."""


def unused_variables(inventory: LoadedInventory, playbook_dir: str) -> Iterator[Unused]:
    """Yield the variables of any role that apply to no host."""
    homes = _homes(inventory)
    if not homes:
        return
    for name, group in inventory.groups.items():
        if group.vars and not group.get_hosts():
            yield Unused({key: where(group.vars, key) for key in group.vars}, _without_hosts(inventory, GROUP_VARS, name))
    read = [*homes, Path(playbook_dir).resolve()]
    below = [folder.resolve() for source in inventory.sources for folder in _children(Path(source)) if os.path.isdir(folder)]
    for parent in dict.fromkeys([*read, *below, Path.cwd()]):
        for folder in _children(parent):
            if parent in read and folder.name in (GROUP_VARS, HOST_VARS):
                yield from _in_vars_folder(inventory, folder)
            elif _LIKE_VARS_FOLDER.fullmatch(folder.name):
                yield from _in_wrong_folder(inventory, folder, read)
    yield from _beside_sources(inventory, homes)


def _in_vars_folder(inventory: LoadedInventory, folder: Path) -> Iterator[Unused]:
    names = _names_with_hosts(inventory, folder.name)
    for entry in _children(folder):
        name = _owner(entry, names)
        if name not in names:
            # several inventories can share the folder
            if not any(re.search(rf"(?<![\w-]){re.escape(name)}(?![\w-])", text) for text in _other_inventories(inventory, folder.parent)):
                yield from (Unused(_places(file), _without_hosts(inventory, folder.name, name)) for file in _files(entry))
            continue
        loaded = inventory.loader.find_vars_files(str(folder), name)
        yield from _set_by_later_file(loaded)
        for file in _files(entry):
            if str(file) in loaded:
                yield from _lost_keys(file, is_inventory=False)
            elif file.suffix in YAML_SUFFIXES:
                fix = f"Put all files directly into the folder {short_path(str(folder / name))}."
                yield Unused(
                    _places(file), f"Ansible reads only one file or folder with the name {name}, and no subfolder with a dot. {fix}"
                )
            else:
                yield Unused(_places(file), f"Ansible reads no file with the ending {file.suffix} there. Use .yml.")


def _in_wrong_folder(inventory: LoadedInventory, folder: Path, read: Sequence[Path]) -> Iterator[Unused]:
    if folder.parent not in read and any(_other_inventories(inventory, folder.parent)):
        return
    name = GROUP_VARS if folder.name.lower().startswith("group") else HOST_VARS
    linked = {file.resolve() for parent in read for file in _files(parent / name)}
    reason = f"Ansible does not read this folder in this run. Move the file to {short_path(str(read[0] / name))}."
    yield from (Unused(_places(file), reason) for file in _files(folder) if file.resolve() not in linked)


def _beside_sources(inventory: LoadedInventory, homes: Sequence[Path]) -> Iterator[Unused]:
    """Yield the variables outside of any group, and those of the files whose ending hides them."""
    reason = f"it is in no group. Move it to a file in {short_path(str(homes[0] / GROUP_VARS))}, or below `vars` of a group."
    like_groups = [file for home in homes for file in _children(home) if file.stem in inventory.groups]
    for file in dict.fromkeys([*map(Path, inventory.files()), *like_groups]):
        if file.suffix in YAML_SUFFIXES and not _LIKE_VARS_FOLDER.fullmatch(file.parent.name):
            yield Unused(_places(file), reason)
            yield from _lost_keys(file, is_inventory=True)
    for source in inventory.sources:
        for file in _children(Path(source)):
            if file.suffix in SUFFIXES or str(file) in inventory.parsed:
                continue
            text = _text(file)
            if meant_parser("", text, inventory.groups) in ("yaml", "ini"):
                places = dict.fromkeys(_ANY_KEY.findall(text), short_path(str(file)))
                yield Unused(places, f"Ansible does not read this file with the ending {file.suffix}. Use .yml or .ini.")


def _lost_keys(file: Path, is_inventory: bool) -> Iterator[Unused]:
    """Yield the variables of a file that are set twice, or in a section `vars` without a group."""
    text = _text(file)

    def places(lines: Lines) -> dict[str, str]:
        return {name: f"{short_path(str(file))}:{line}" for name, line in lines.items()}

    for lines, later in repeated_keys(text):
        yield Unused(places(lines), f"line {later} sets it again. Merge the two values.", is_replaced=True)
    fix = "Put it below a group." if is_inventory else "In this folder, write the variables at the top level."
    yield Unused(places(keys_below_vars(text, not is_inventory)), f"Ansible reads no section `vars` there. {fix}")


def _set_by_later_file(files: Sequence[str]) -> Iterator[Unused]:
    """Yield the lists of objects that another file of the same group replaces. To override a single value is common."""
    earlier: dict[str, str] = {}
    for file in files:
        places = _places(Path(file))
        for name in sorted(places.keys() & earlier.keys()):
            if any(entries_at(earlier[name], name)):
                yield Unused({name: earlier[name]}, f"{places[name]} sets it again. Merge the two lists.", is_replaced=True)
        earlier.update(places)


def dangling_links(inventory: LoadedInventory) -> Iterator[str]:
    """Yield the links among the variables of the hosts whose target is missing. Ansible skips them without a warning."""
    for folder in (home / kind for home in _homes(inventory) for kind in (GROUP_VARS, HOST_VARS)):
        names = _names_with_hosts(inventory, folder.name)
        entries = [entry for entry in _children(folder) if _owner(entry, names) in names]
        for path in (folder, *entries, *(child for entry in entries for child in _children(entry))):
            if os.path.islink(path) and not os.path.exists(path):
                yield short_path(str(path))


def entries_at(place: str, name: str) -> Iterator[dict[str, str]]:
    """Yield the entries of a list in the file of one of the `places`."""
    return listed_entries(_text(_file_of(place)), name)


def has_unknown_entries(place: str, name: str) -> bool:
    """Return whether such a file can have further entries."""
    file = _file_of(place)
    return file.suffix in (".yml", ".yaml") and hides_entries(_text(file), name)


def _file_of(place: str) -> Path:
    return Path(place.rpartition(":")[0] or place)


def _homes(inventory: LoadedInventory) -> list[Path]:
    return [Path(source if os.path.isdir(source) else os.path.dirname(source)).resolve() for source in inventory.sources]


def _owner(entry: Path, names: Collection[str]) -> str:
    """Return the group or host that a file or folder is named after. The name of a host can have dots."""
    if entry.name in names or entry.is_dir():
        return entry.name
    return entry.stem


def _names_with_hosts(inventory: LoadedInventory, kind: str) -> set[str]:
    if kind == HOST_VARS:
        return {*inventory.hosts, "localhost"}
    return {name for name, group in inventory.groups.items() if group.get_hosts()}


def _without_hosts(inventory: LoadedInventory, kind: str, name: str) -> str:
    reason = f"the inventory has no host {name}." if kind == HOST_VARS else f"no host is in the group {name}."
    if (kind, name) == (GROUP_VARS, "swarm"):
        return f"{reason} Make the groups of the managers and the workers its children."
    other_kind = GROUP_VARS if kind == HOST_VARS else HOST_VARS
    if name in _names_with_hosts(inventory, other_kind):
        return f"{reason} Move it to {other_kind}."
    for similar in difflib.get_close_matches(name, sorted(_names_with_hosts(inventory, kind)), 1, 0.75):
        return f"{reason} Did you mean {similar}?"
    return f"{reason} Correct the name, or add the host."


def _other_inventories(inventory: LoadedInventory, folder: Path) -> Iterator[str]:
    """Yield the texts of the inventories in a folder that this run does not use."""
    own = {Path(file).resolve() for file in inventory.files()}
    for file in _children(folder):
        if file.suffix in SUFFIXES and file.resolve() not in own:
            text = _text(file)
            if meant_parser(str(file), text, inventory.groups):
                yield text


def _places(file: Path) -> dict[str, str]:
    """Return the places of the variables of a file, which need not be valid YAML."""
    keys = map(_TOP_KEY.match, _text(file).split("\n"))
    shown = short_path(str(file))
    return {key[1]: f"{shown}:{number}" for number, key in enumerate(keys, 1) if key}


def _text(file: Path) -> str:
    with suppress(OSError, SwarmError):
        return read_text(str(file))
    return ""


def _children(folder: Path) -> list[Path]:
    with suppress(OSError):
        return [path for path in sorted(folder.iterdir()) if not path.name.startswith(".") and not path.name.endswith(NOT_IN_USE)]
    return []


def _files(path: Path) -> Iterator[Path]:
    if os.path.isfile(path):
        yield path
    for child in _children(path):
        yield from _files(child)
