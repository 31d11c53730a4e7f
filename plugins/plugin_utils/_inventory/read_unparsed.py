# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds the sources of an inventory that Ansible could not read. It only warns about them, and continues with the rest.

A source stops a run only if it is certainly a part of the swarm's inventory: the user has named it, or it has the form of an inventory
and names a group or a host of the swarm. A file whose text cannot tell, such as a script, counts directly in an inventory folder.
"""

import codecs
import os
import re
from collections.abc import Iterator
from contextlib import suppress
from pathlib import PurePath

from ansible import constants

from ...module_utils._base.core.errors import SwarmError, sentence
from ...module_utils._services.secret_rotation.plan import GIT_CRYPT_HEADER
from .._compose.read_files import read_bytes, read_text
from .._runtime.loaded_inventory import LoadedInventory, error_line
from .._runtime.vault import plain_content
from .file_kinds import COPY, NOT_IN_USE, OUR_GROUPS, SECTIONS, SUFFIXES, content, keys, meant_parser, pairs, yaml_groups, yaml_root
from .gaps import SETTING, Gap, is_ignored, pattern_for
from .names import one_typo
from .source import short_path

PARSERS = {".yml": "yaml", ".yaml": "yaml", ".json": "yaml", ".toml": "toml"}
FAILED_SCRIPT = "Ansible ran this file as an inventory script, and it failed. Correct it, or move it if it is none."
_FOR_SWARM = re.compile(r"\bswarm_\w+|\ball\W+vars\b")


def unparsed_sources(inventory: LoadedInventory) -> list[Gap]:
    """Return the sources that Ansible has not read, or only in part."""
    swarm = _names_of_swarm(inventory)
    gaps: list[Gap] = []
    for path in inventory.sources:
        if inventory.parsed and os.path.isdir(path) and not os.listdir(path):
            gaps.append(Gap(path, "this inventory folder is empty. If it is a Git submodule, check it out.", stops=True))
    for path in dict.fromkeys(inventory.files()):
        if path in inventory.parsed:
            with suppress(OSError, SwarmError):
                gaps += _misread(inventory, path, read_text(path), swarm)
        elif path in inventory.sources or not NOT_IN_USE.search(PurePath(path).name):
            gaps += _refused(inventory, path, swarm)
    return [gap for gap in gaps if not is_ignored(gap.path)]


def copy_warnings(inventory: LoadedInventory) -> Iterator[str]:
    """Yield a warning for each copy in an inventory folder that Ansible has read, and that is about the swarm."""
    for path in sorted(inventory.parsed.difference(inventory.sources)):
        name = PurePath(path).name
        with suppress(OSError, SwarmError):
            if COPY.search(name) and not is_ignored(path) and _is_about(read_text(path), _names_of_swarm(inventory)):
                fix = f"Move it, or add `^{pattern_for(name)}$` to {SETTING}."
                yield f"{short_path(path)}: Ansible reads this copy, too, so its hosts and addresses apply. {fix}"


def _names_of_swarm(inventory: LoadedInventory) -> set[str]:
    """Return the hosts of the swarm and their groups. Without our groups, variables choose the hosts, so any can be one."""
    groups = [inventory.groups[name] for name in OUR_GROUPS if name in inventory.groups]
    hosts = [host for group in groups for host in group.get_hosts()]
    if not hosts:
        # a parser keeps the hosts that it took from a stray file before it failed
        hosts = [host for host in inventory.hosts.values() if host.vars.get("inventory_file") in inventory.parsed]
    groups += [child for group in groups for child in group.child_groups]
    groups += [group for host in hosts for group in host.get_groups()]
    return {*OUR_GROUPS, *(member.name for member in (*groups, *hosts))} - {"all"}


def _is_about(text: str, swarm: set[str]) -> bool:
    text = content(text)
    words = {*re.findall(r"[\w.-]+", text), *re.findall(r"\[([\w-]+)", text)}
    return bool(swarm & words or _FOR_SWARM.search(text))


def _refused(inventory: LoadedInventory, path: str, swarm: set[str]) -> Iterator[Gap]:
    """Yield the gap for a file that no plugin has accepted, unless it is no inventory."""
    file = PurePath(path)
    is_direct = path in inventory.sources or str(file.parent) in inventory.sources
    is_named = path in inventory.sources or (is_direct and file.stem == "hosts" and file.suffix in SUFFIXES)
    if unreadable := _unreadable(path):
        # a run without any inventory can add its hosts itself
        is_expected = bool(inventory.parsed) or os.path.lexists(path)
        if is_expected and (is_named or file.suffix in SUFFIXES):
            yield unreadable._replace(stops=is_named or (is_direct and bool(file.suffix)))
        return
    text = _ascii_text(path)
    parser = meant_parser(path, text, swarm)
    # on some file systems, each file is executable
    if os.access(path, os.X_OK) and text.startswith(("#!", "\x7fELF")):
        yield Gap(path, FAILED_SCRIPT, stops=is_direct or parser == "script", is_executed=True)
    elif parser == "script":
        yield Gap(path, "this can be an inventory script, and Ansible did not run it. Check whether the swarm needs it.", is_named)
    elif parser == "auto":
        yield Gap(path, "the inventory plugin of this file failed. Correct what Ansible's warning above names.", stops=True)
    elif content(text) and (parser or is_named):
        stops = is_named or _is_about(text, swarm)
        yield from _parser_problem(inventory, path, parser or PARSERS.get(file.suffix, "ini"), stops)


def _ascii_text(path: str) -> str:
    """Return the words that show what a file is meant for. Its encoding can be the reason why Ansible has refused it."""
    return re.sub(rb"[\0\r\x80-\xff]", b"", plain_content(read_bytes(path), path)).decode()


def _unreadable(path: str) -> Gap | None:
    try:
        if read_bytes(path).startswith(GIT_CRYPT_HEADER):
            return Gap(path, "the file is encrypted. Run `git-crypt unlock`.", is_locked=True)
        _ascii_text(path)
    except OSError as error:
        return Gap(path, f"Ansible cannot read this inventory source: {error.strerror}. Check its path and its permissions.")
    except SwarmError as error:
        return Gap(path, str(error).removeprefix(f"{path}: "), is_locked=True)
    return None


def _misread(inventory: LoadedInventory, path: str, text: str, swarm: set[str]) -> list[Gap]:
    """Return the gaps of a file that a plugin has accepted. After the right one fails, the INI parser accepts single words."""
    if text.startswith("#!"):
        words = [line.split()[0] for line in content(text).splitlines() if line.strip()]
        is_read_as_hosts = all(word in inventory.hosts for word in words)
        return list(_refused(inventory, path, swarm)) if is_read_as_hosts else []
    hosts = [name for name, host in inventory.hosts.items() if host.vars.get("inventory_file") == path]
    wrong = [name for name in hosts if "{" in name or name in SECTIONS]
    if wrong and meant_parser(path, text, swarm) == "yaml":
        gap = Gap(path, f"Ansible reads {wrong[0]} as the name of a host. Correct the indentation.", _is_about(text, swarm))
        return list(_parser_problem(inventory, path, "yaml", gap.stops)) or [gap]
    return list(_skipped_keys(path, text, swarm))


def _skipped_keys(path: str, text: str, swarm: set[str]) -> Iterator[Gap]:
    """Yield the lists and mappings that Ansible skips in a group of the swarm, as after a wrong indentation."""
    groups = list(yaml_groups(yaml_root(text)))
    ours = {"all", *OUR_GROUPS}
    if any(name in ours for name, _node in groups):
        # a section without its indentation becomes a group
        ours |= SECTIONS
    for group, node in groups:
        if group not in ours and group not in swarm:
            continue
        has_section = bool(SECTIONS & {group, *keys(node)})
        for key, value in pairs(node):
            # an alias can use the value elsewhere
            has_anchor = text.startswith("&", value.start_mark.index)
            if key.value in (*SECTIONS, "<<") or value.id == "scalar" or not value.value or has_anchor:
                continue
            has_variables = any(name.startswith(("ansible_", "swarm_")) for name in (key.value, *keys(value)))
            is_meant = has_variables or any(one_typo(key.value, section) for section in SECTIONS)
            # a list of plain words can be a note
            has_entries = has_section if value.id == "mapping" else any(map(pairs, value.value))
            if is_meant or has_section or group in ours:
                reason = f"Ansible skips {key.value} in the group {group}. Move it below hosts, vars or children."
                yield Gap(path, reason, is_meant or has_entries, key.start_mark.line + 1)


def _parser_problem(inventory: LoadedInventory, path: str, parser: str, stops: bool) -> Iterator[Gap]:
    """Yield the reason of the parser. A file without one was written by an earlier task."""
    if parser not in [name.rpartition(".")[2] for name in constants.INVENTORY_ENABLED]:
        yield Gap(path, f"the inventory plugin {parser} is not enabled. Add it to enable_plugins in ansible.cfg.", stops)
    elif parser != "yaml" and read_bytes(path).startswith((codecs.BOM_UTF8, codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE)):
        yield Gap(path, "the file begins with a byte order mark. Save it as UTF-8 without one.", stops)
    elif error := inventory.parser_error(parser, path):
        # the INI parser quotes the text, which can be a password
        reason = re.sub(r",? got: .*|(?<=host definition) '.*'|, found \"<class.*", "", str(error).partition("\n")[0])
        reason = sentence(reason.removeprefix("Failed to parse inventory: "))
        yield Gap(path, f"Ansible cannot parse this inventory file. {reason} Correct the file.", stops, error_line(error))
