# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds the files of variables that Ansible applies to no host. That is meant so, unless one is misspelled, hidden or a broken link."""

import os
import re
from collections.abc import Collection, Iterator, Mapping, Sequence
from contextlib import suppress
from pathlib import Path
from typing import Any

import yaml
from ansible import constants
from ansible.errors import AnsibleError, AnsibleParserError

from ...module_utils._base.core.errors import SwarmError, sentence
from .._compose.read_files import read_text
from .._runtime.loaded_inventory import LoadedInventory
from .file_kinds import COPY, OUR_GROUPS, YAML_SUFFIXES, pairs, yaml_groups, yaml_root
from .gaps import ALL_PORTS, Gap, is_ignored
from .names import one_typo
from .reader import MAX_DEPTH
from .source import where

GROUP_VARS, HOST_VARS = "group_vars", "host_vars"
LIMITS = ("swarm_published", "firewall_published")
MISSING_TARGET = "the target of this link is missing, so Ansible skips its variables. Correct or remove the link."


def dangling_links(inventory: LoadedInventory, playbook_dir: str) -> Iterator[Gap]:
    """Yield the links without a target that Ansible would read. It skips them without a warning."""
    for home in _homes(inventory, playbook_dir):
        for path in (home / GROUP_VARS, home / HOST_VARS, *_applied(inventory, home)):
            if os.path.islink(path) and not os.path.exists(path) and not is_ignored(str(path)):
                yield Gap(str(path), MISSING_TARGET, limited=ALL_PORTS)


def misspelled_groups(inventory: LoadedInventory, playbook_dir: str) -> Iterator[tuple[Gap, set[str]]]:
    """Yield each file for a group without hosts whose name is nearly one of ours, with the names of its variables."""
    entries = [entry for home in _homes(inventory, playbook_dir) for entry in _children(home / GROUP_VARS)]
    places = [(entry.stem, entry) for entry in entries]
    for name, group in inventory.groups.items():
        places += [(name, Path(where(group.vars, key).partition(":")[0])) for key in group.vars if where(group.vars, key)]
    with_hosts = _groups_with_hosts(inventory)
    for name, entry in dict.fromkeys(places):
        if name in with_hosts or not (fix := _fix_of_name(name, _children(entry.parent) if entry in entries else ())):
            continue
        for file in _files(entry):
            gap = Gap(os.path.abspath(file), f"no host is in the group {name}. {fix}", limited=_limited_ports(_text(file)))
            yield gap, _names(file) if entry in entries else set(inventory.groups[name].vars)


def misspelled_files(inventory: LoadedInventory) -> Iterator[tuple[Gap, set[str]]]:
    """Yield each file whose name is nearly that of a host or group without a file, with the names of its variables.

    Files beside the playbook do not count: they can belong to the hosts of another inventory.
    """
    groups = _groups_with_hosts(inventory).difference(OUR_GROUPS)
    for kind, known, used in ((GROUP_VARS, inventory.groups, groups), (HOST_VARS, inventory.hosts, inventory.hosts)):
        entries = [entry for home in _homes(inventory) for entry in _children(home / kind)]
        lacking = set(used).difference(name for entry in entries for name in (entry.name, entry.stem))
        for entry in entries:
            if entry.name in known or entry.stem in known or not (meant := _meant_name(entry.stem, lacking)):
                continue
            for file in _files(entry):
                reason = f"the inventory has no {entry.stem}, and {meant} has no file. Rename it to {meant}."
                yield Gap(os.path.abspath(file), reason, limited=_limited_ports(_text(file))), _names(file)


def hidden_files(inventory: LoadedInventory, playbook_dir: str) -> Iterator[tuple[Gap, set[str]]]:
    """Yield each file that Ansible skips for another file or a folder of the same name, with the names of its variables."""
    for kind, names in ((GROUP_VARS, _groups_with_hosts(inventory)), (HOST_VARS, inventory.hosts)):
        for entry in (entry for home in _homes(inventory, playbook_dir) for entry in _children(home / kind)):
            if entry.name in names or entry.stem not in names:
                continue
            read = _read_for(entry.parent, entry.stem)
            if read is None or read == entry:
                continue
            for file in _files(entry):
                reason = f"Ansible reads only {kind}/{read.name} for {entry.stem}. Move the variables of this file there."
                yield Gap(os.path.abspath(file), reason, limited=_limited_ports(_text(file))), _names(file)


def _read_for(folder: Path, name: str) -> Path | None:
    """Return the one file or folder that Ansible reads for a group or a host."""
    paths = [folder / f"{name}{suffix}" for suffix in ("", *constants.YAML_FILENAME_EXTENSIONS)]
    return next(filter(os.path.exists, paths), None)


def _meant_name(typed: str, names: Collection[str]) -> str:
    """Return the name with a letter more or less, or with two swapped. Another number or letter names another host, as in node3 or db-b."""
    numbers = re.findall(r"\d+", typed)
    near = [name for name in names if one_typo(typed, name) and re.findall(r"\d+", name) == numbers]
    return min((name for name in near if len(name) != len(typed) or sorted(name) == sorted(typed)), default="")


def unused_files(inventory: LoadedInventory, playbook_dir: str) -> Iterator[tuple[str, set[str]]]:
    """Yield the path and the variables of each file in a folder like group_vars that applies to no host."""
    homes = _homes(inventory, playbook_dir)
    applied = {os.path.realpath(file) for home in homes for file in _applied(inventory, home)}
    folders = [folder for home in dict.fromkeys([*homes, Path.cwd()]) for folder in sorted(home.glob("[gh]*var*"))]
    files = {os.path.realpath(file): file for folder in folders for file in _files(folder, any_ending=True)}
    for target, file in files.items():
        # the vars plugin of SOPS reads GROUP.sops.yml
        if target not in applied and ".sops" not in file.suffixes:
            yield str(file), _names(file)


def files_beside(inventory: LoadedInventory, folders: Sequence[str]) -> Iterator[tuple[Path, Path, set[str]]]:
    """Yield each file that only a playbook in one of these folders would get, its path beside the inventory, and its variables."""
    homes = _homes(inventory)
    applied = {os.path.realpath(file) for home in homes for file in _applied(inventory, home)}
    for folder in dict.fromkeys(map(Path, folders)):
        for file in _applied(inventory, folder):
            if os.path.realpath(file) not in applied and not is_ignored(str(file)):
                yield file, _path_beside(Path(*homes[:1]), file.relative_to(folder)), _names(file)


def _path_beside(home: Path, file: Path) -> Path:
    """Return where the variables of a file belong, so that neither this file nor an existing one is hidden."""
    kind, entry, *below = file.parts
    read = _read_for(home / kind, entry if below or file.suffix not in YAML_SUFFIXES else file.stem)
    if read is None:
        return home / file
    return read.joinpath(*below or [entry]) if read.is_dir() else read


def is_imported(inventory: LoadedInventory, file: Path, names: Collection[str]) -> bool:
    """Return whether the group or host of a file already has these of its variables. AWX copies them into its own inventory."""
    entry = next(path for path in (file, *file.parents) if path.parent.name in (GROUP_VARS, HOST_VARS))
    named = inventory.groups if entry.parent.name == GROUP_VARS else inventory.hosts
    owner = named.get(entry.name) or named.get(entry.stem)
    with suppress(AnsibleError):
        content = inventory.loader.load_from_file(str(file), cache="none", unsafe=True)
        if owner and isinstance(content, Mapping):
            return all(name in owner.vars and owner.vars[name] == content.get(name) for name in names)
    return False


def variables_of_files(inventory: LoadedInventory, others: Sequence[Path]) -> Iterator[Mapping[str, Any]]:
    """Yield the variables of each group and host, of each file beside the inventory, and of the `others`."""
    yield from (each.vars for each in (*inventory.groups.values(), *inventory.hosts.values()))
    for file in (*(file for home in _homes(inventory) for file in _applied(inventory, home)), *others):
        # Ansible has its own message for a file that it cannot read
        with suppress(AnsibleError):
            content = inventory.loader.load_from_file(str(file), cache="none", unsafe=True) if file.is_file() else None
            if isinstance(content, Mapping):
                yield content


def syntax_errors(inventory: LoadedInventory, hosts: Sequence[str]) -> Iterator[str]:
    """Yield the place and the cause for each file of these hosts that is not valid YAML. Ansible would stop, and name no file."""
    known = [inventory.hosts[name] for name in hosts if name in inventory.hosts]
    groups = sorted({group.name for host in known for group in host.get_groups()} | {"all"})
    for home in _homes(inventory):
        for kind, names in ((GROUP_VARS, groups), (HOST_VARS, hosts)):
            for file in (file for name in names for file in inventory.loader.find_vars_files(str(home / kind), name)):
                try:
                    inventory.loader.load_from_file(file, cache="none", unsafe=True)
                except AnsibleParserError as error:
                    yield _syntax_error(file, error)


def _syntax_error(file: str, error: AnsibleParserError) -> str:
    text, line, cause = _text(Path(file)), 0, sentence(error.message)
    try:
        yaml.compose(text, yaml.BaseLoader)
    except RecursionError:
        cause = f"a variable is nested more than {MAX_DEPTH} levels deep. Use fewer levels."
    except yaml.YAMLError as found:
        mark = getattr(found, "problem_mark", None)
        line = mark.line + 1 if mark else 0
    # the parser notices this character only in a later line
    if wrong := re.search("^ *\xa0|:\xa0|^ *-\xa0", "\n".join(text.split("\n")[:line]), re.MULTILINE):
        line, cause = text.count("\n", 0, wrong.start()) + 1, "this line has a no-break space. Replace it with a space."
    return f"{Gap(file, cause, line=line).place}: {cause}"


def _fix_of_name(name: str, siblings: Sequence[Path]) -> str:
    """Return the fix if a name stands for one of our groups. With a number, as in swarm2, it is that of another swarm."""
    if name == "swarm":
        return "Make the groups of the managers and the workers its children."
    if name in OUR_GROUPS or re.search(r"\d", name):
        return ""
    typed = name.lower().replace("-", "_")
    meant = next((ours for ours in OUR_GROUPS if _is_misspelling(typed, ours)), "")
    # Ansible reads only one file or folder for a group
    existing = [path for path in siblings if path.stem == meant and path.suffix in YAML_SUFFIXES]
    if existing:
        return f"Move its variables into {GROUP_VARS}/{existing[0].name}."
    return f"Rename it to {meant}." if meant else ""


def _is_misspelling(typed: str, ours: str) -> bool:
    wrong_letters = sum(one != other for one, other in zip(typed, ours, strict=False))
    return one_typo(typed, ours) or (len(typed) == len(ours) and wrong_letters <= 1)


def _limited_ports(text: str) -> Sequence[tuple[str, str]]:
    """Return the ports of the limits in any list of a file. A template can stand for any port."""
    root = yaml_root(text)
    if root is None:
        return ALL_PORTS if "sources" in text else ()
    sections = [section for _name, group in yaml_groups(root) for _key, section in pairs(group)]
    ports: list[tuple[str, str]] = []
    for name, value in (pair for node in (root, *sections) for pair in pairs(node)):
        for item in value.value if value.id == "sequence" else [value]:
            entry = {key.value: field.value for key, field in pairs(item)}
            if entry.keys() >= {"port", "sources"}:
                ports.append((entry["port"], entry.get("protocol", "tcp")))
            elif name.value in LIMITS and item.id == "scalar" and "{" in item.value:
                return ALL_PORTS
    return ALL_PORTS if "{" in str(ports) else ports


def _homes(inventory: LoadedInventory, *others: str) -> list[Path]:
    folders = [source if os.path.isdir(source) else os.path.dirname(source) for source in inventory.sources]
    return list(dict.fromkeys(map(Path, [*folders, *others])))


def _groups_with_hosts(inventory: LoadedInventory) -> set[str]:
    return {name for name, group in inventory.groups.items() if group.get_hosts()}


def _applied(inventory: LoadedInventory, home: Path) -> Iterator[Path]:
    """Yield the files that are named after a host, or after a group with hosts."""
    for kind, names in ((GROUP_VARS, _groups_with_hosts(inventory)), (HOST_VARS, set(inventory.hosts))):
        for entry in _children(home / kind):
            # the name of a host can have dots
            if entry.name in names:
                yield entry
                yield from (file for child in _children(entry) for file in _files(child))
            elif entry.stem in names and not os.path.exists(entry.with_suffix("")):
                yield from _files(entry)


def _names(file: Path) -> set[str]:
    """Return the variables of a file, which need not be valid YAML."""
    return set(re.findall(r"""(?m)^\{?(?:\s*["'])?(\w+)["']?\s*:""", _text(file)))


def _text(file: Path) -> str:
    with suppress(OSError, SwarmError):
        return read_text(str(file))
    return ""


def _children(folder: Path) -> list[Path]:
    with suppress(OSError):
        return [path for path in sorted(folder.iterdir()) if not path.name.startswith(".") and not path.name.endswith("~")]
    return []


def _files(path: Path, any_ending: bool = False) -> Iterator[Path]:
    """Yield the files at or below a path whose ending Ansible reads. With `any_ending`, also the others, except for copies."""
    is_copy = os.path.isfile(path) and COPY.search(path.name)
    if (path.suffix not in YAML_SUFFIXES and (is_copy or not any_ending)) or is_ignored(os.path.abspath(path)):
        return
    if not os.path.isdir(path):
        yield path
    for child in _children(path):
        yield from _files(child, any_ending)
