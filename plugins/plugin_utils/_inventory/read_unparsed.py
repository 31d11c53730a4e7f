# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds the parts of an inventory that Ansible could not read. It only warns about them, and continues with the rest."""

from __future__ import annotations

import os
import re
from collections.abc import Collection
from contextlib import suppress
from pathlib import PurePath
from typing import NamedTuple

from ...module_utils._base.core.errors import SwarmError, sentence
from .._compose.read_files import read_text
from .._runtime.loaded_inventory import LoadedInventory, error_line
from .._runtime.vault import PASSWORD_OPTIONS
from .file_kinds import PLUGIN, SECTIONS, SUFFIXES, first_words, meant_parser, skipped_keys
from .source import short_path

OUR_GROUPS = ("all", "swarm", "swarm_managers", "swarm_workers")
FIX = "Correct the file, or take it out of the inventory."
PARSERS = {".yml": "yaml", ".yaml": "yaml", ".json": "yaml", ".toml": "toml"}


class Unparsed(NamedTuple):
    """A file that can have hosts or variables which the run lacks."""

    path: str
    message: str

    @property
    def is_locked(self) -> bool:
        """Whether the file only needs its vault password."""
        return PASSWORD_OPTIONS in self.message


def unparsed_sources(inventory: LoadedInventory) -> list[Unparsed]:
    """Return the inventory files that Ansible has not read, or only in part."""
    groups = _real_groups(inventory)
    found = []
    for path in dict.fromkeys(inventory.files()):
        messages = []
        if path in inventory.parsed:
            with suppress(OSError, SwarmError):
                messages = _misread(inventory, path, read_text(path), groups)
        else:
            messages = [_refused(inventory, path, groups)]
        found += [Unparsed(short_path(path), message) for message in messages if message]
    return found


def _real_groups(inventory: LoadedInventory) -> set[str]:
    """Return the names of the groups, without those that a parser has taken from a stray file."""
    names = set(OUR_GROUPS)
    for name, group in inventory.groups.items():
        is_child = any(parent.name != "all" for parent in group.parent_groups)
        if is_child or any(host.vars.get("inventory_file") in inventory.parsed for host in group.get_hosts()):
            names.add(name)
    return names


def _refused(inventory: LoadedInventory, path: str, groups: Collection[str]) -> str:
    """Return the message for a file that no plugin has accepted. Empty if it is no inventory."""
    is_named = path in inventory.sources or PurePath(path).name in ("hosts", "hosts.ini", "hosts.yml", "hosts.yaml")
    try:
        text = read_text(path)
    except (OSError, SwarmError) as error:
        return _unreadable(inventory, path, error) if is_named or PurePath(path).suffix in SUFFIXES else ""
    if not first_words(text):
        return ""
    # on some file systems, each file is executable
    if os.access(path, os.X_OK) and text.startswith(("#!", "\x7fELF")):
        return _failed_script(path)
    parser = meant_parser(path, text, groups)
    if parser == "script":
        return _failed_script(path)
    if not parser and not is_named:
        return ""
    if PLUGIN.search(text):
        return f"{short_path(path)}: the inventory plugin of this file failed. Ansible's warning above has the reason. {FIX}"
    return _parser_problem(inventory, path, parser or PARSERS.get(PurePath(path).suffix, "ini"))


def _unreadable(inventory: LoadedInventory, path: str, error: Exception) -> str:
    if not isinstance(error, OSError):
        return str(error).replace(path, short_path(path), 1)
    # a run without any inventory can add its hosts itself
    if not inventory.parsed and not os.path.lexists(path):
        return ""
    return f"{short_path(path)}: Ansible cannot read this inventory source: {error.strerror}. Check its path and its permissions."


def _misread(inventory: LoadedInventory, path: str, text: str, groups: Collection[str]) -> list[str]:
    """Return the messages for a file that a plugin has accepted. After the right one fails, the INI parser accepts single words."""
    if text.startswith("#!"):
        words = first_words(text)
        return [_failed_script(path)] if words and all(word in inventory.hosts for word in words) else []
    if meant_parser(path, text, groups) != "yaml" or PLUGIN.search(text):
        return []
    hosts = [name for name, host in inventory.hosts.items() if host.vars.get("inventory_file") == path]
    if any("{" in name or name in SECTIONS for name in hosts):
        return [_parser_problem(inventory, path, "yaml") or _section_as_host(path, hosts)]
    fix = "A group has only hosts, vars and children. Correct the name or the indentation."
    skipped = skipped_keys(text, groups)
    return [f"{short_path(path)}:{key.line}: Ansible skips {key.name} in the group {key.group}. {fix}" for key in skipped]


def _section_as_host(path: str, hosts: Collection[str]) -> str:
    names = " and ".join(sorted(SECTIONS.intersection(hosts)))
    return f"{short_path(path)}: Ansible reads {names} as the name of a host. Correct the indentation." if names else ""


def _failed_script(path: str) -> str:
    shown = short_path(path)
    if not os.access(path, os.X_OK):
        return f"{shown}: this inventory script is not executable. Run `chmod +x` on it, or take it out of the inventory."
    return f"{shown}: Ansible ran this file as an inventory script, and it failed. Run it with --list to see the reason. {FIX}"


def _parser_problem(inventory: LoadedInventory, path: str, parser: str) -> str:
    """Return the reason of the parser. A file without a mistake is one that an earlier task has written."""
    error = inventory.parser_error(parser, path)
    if error is None:
        return ""
    place = short_path(path)
    if line := error_line(error):
        place += f":{line}"
    # the INI parser quotes the text, which can be a password
    reason = re.sub(r",? got: .*|(?<=host definition) '.*'|, found \"<class.*", "", str(error).partition("\n")[0])
    return f"{place}: Ansible cannot parse this inventory file. {sentence(reason.removeprefix('Failed to parse inventory: '))} {FIX}"
