# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Warnings about variables that the user has written for this collection, and that no run reads."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from pathlib import PurePath
from typing import Any

from ..._inventory.facts import OF_ALL_HOSTS
from ..._inventory.guesses import guessed_variable
from ..._inventory.names import meant_variable
from ..._inventory.read_unused import Unused, dangling_links, entries_at, has_unknown_entries, unused_variables
from ..._inventory.source import located, where
from ..._inventory.template_names import referenced_names
from ..._inventory.variables import VARIABLES
from ..._runtime.loaded_inventory import inventory_of_task
from .other_roles import FOREIGN_VALUES, HINT, ROLES_OF_SITE
from .site import Site, known_variables
from .variables import OF_INVENTORY, Variables, variables_by_role


def variables_without_effect(site: Site, hosts: Sequence[str]) -> list[str]:
    """Return the warnings for these hosts."""
    if not hosts:
        return []
    return list(dict.fromkeys([*_for_no_host(site[hosts[0]]), *_guesses(site.variables_of_all(hosts))]))


def unknown_files(own: Variables, variable: str) -> dict[str, str]:
    """Return the files that can have any entry for this variable of a role, each with the reason."""
    files = {path: f"the target of the link {path} is missing" for path in _missing_files(own)}
    for place, name in _misplaced(own, variable):
        if has_unknown_entries(place, name):
            files[place] = f"{name} in {place} applies to no host"
    return files


def _missing_files(own: Variables) -> list[str]:
    inventory = inventory_of_task(own.raw)
    return list(dangling_links(inventory)) if inventory else []


def misplaced_entries(own: Variables, variable: str) -> Iterator[tuple[str, dict[str, str]]]:
    """Yield the place and the options of each entry for this variable of a role that applies to no host. A run must not remove it."""
    for place, name in _misplaced(own, variable):
        yield from ((place, entry) for entry in entries_at(place, name) if entry.get("state") != "absent")


def _misplaced(own: Variables, variable: str) -> Iterator[tuple[str, str]]:
    names = {variable, OF_INVENTORY.get(variable, variable)}
    names.update(referenced_names([own.raw[name] for name in names if name in own.raw]))
    for unused in _ours_for_no_host(own):
        for name in sorted(names.intersection(unused.places)):
            yield unused.places[name], name


def _for_no_host(own: Variables) -> Iterator[str]:
    for path in _missing_files(own):
        yield f"{path}: the target of this link is missing, so Ansible skips its variables. Correct or remove the link."
    for unused in _ours_for_no_host(own):
        first, *rest = unused.places
        others = f" The same holds for {', '.join(rest)}." if rest else ""
        yield located(unused.places[first], f"{first} applies to no host, because {unused.reason}{others}")


def _ours_for_no_host(own: Variables) -> Iterator[Unused]:
    inventory = inventory_of_task(own.raw)
    if inventory is None:
        return
    groups = {name for name, hosts in own.raw["groups"].items() if hosts}
    found = [unused for unused in unused_variables(inventory, own.raw["playbook_dir"]) if set(unused.places) - groups]
    if not found:
        return
    ours = _names_for_us(own) - groups
    for places, reason, is_replaced in found:
        names = [name for name in places if name in ours]
        if not is_replaced:
            # -e and vars_files can read any file
            names = [name for name in names if not _comes_from(own, name, places[name])]
        if names:
            yield Unused({name: places[name] for name in names}, reason)


def _comes_from(own: Variables, name: str, place: str) -> bool:
    """Return whether the host has a variable from the file of a place."""
    if name not in own.raw:
        return False
    # the name keeps the place of its first definition
    found = where(own.raw[name]) or where(own.raw, name)
    return found.partition(":")[0] == place.partition(":")[0]


def _names_for_us(own: Variables) -> set[str]:
    """Return our variables, and the lists and the undefined ones that their templates use."""
    names = set(VARIABLES)
    for role in (*ROLES_OF_SITE, "edge"):
        names.update(variables_by_role()[role])
    used = referenced_names([own.raw[name] for name in names if name in own.raw])
    names.update(name for name in used if name not in own.raw or isinstance(own.raw[name], list))
    return names.difference(own.ignored, FOREIGN_VALUES)


def _guesses(variables: Mapping[str, Any]) -> Iterator[str]:
    known = known_variables()
    guesses = {}
    for name in variables:
        meant = guessed_variable(str(name), VARIABLES, known)
        # a typo has its own message
        if meant and not meant_variable(name, variables[name], known) and not _is_of_role(where(variables, name)):
            guesses[name] = meant
    if not guesses:
        return
    used = referenced_names([value for name, value in variables.items() if name not in OF_ALL_HOSTS])
    for name, meant in guesses.items():
        if name not in used:
            yield located(where(variables, name), f"{name}: this variable has no effect. Use {meant}. {HINT}")


def _is_of_role(place: str) -> bool:
    folders = PurePath(place).parts[:-1]
    return "defaults" in folders[-2:] or ("vars" in folders[-2:] and "roles" in folders)
