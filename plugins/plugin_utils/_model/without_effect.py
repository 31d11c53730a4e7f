# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The variables that the user has written for this collection and that no run reads, and what a run must keep for them."""

from collections.abc import Callable, Iterable, Sequence
from pathlib import PurePath

from ...module_utils._firewall.rules.model import port_range
from ...module_utils._services.spec.ports import Port
from .._inventory.file_kinds import YAML_SUFFIXES
from .._inventory.gaps import Gap
from .._inventory.read_unparsed import copy_warnings, unparsed_sources
from .._inventory.read_unused import dangling_links, hidden_files, misspelled_files, misspelled_groups, unused_files
from .._inventory.source import short_path, where
from .._inventory.template_names import referenced_names
from .._inventory.variables import VARIABLES
from .._runtime.loaded_inventory import inventory_of_task
from .site import Site
from .variables import FOREIGN_VALUES, ROLES_OF_SITE, Variables, variables_by_role


def variables_without_effect(site: Site, hosts: Sequence[str]) -> list[str]:
    """Return the warnings for these hosts."""
    if not hosts:
        return []
    own = site[hosts[0]]
    warnings = [gap.message for gap in inventory_gaps(own)]
    if inventory := inventory_of_task(own.raw):
        warnings += copy_warnings(inventory)
    return list(dict.fromkeys(warnings))


def inventory_gaps(own: Variables) -> list[Gap]:
    """Return the files that do not stop the run, but can have any entry that it lacks."""
    inventory = inventory_of_task(own.raw)
    if inventory is None:
        return []
    return [*(gap for gap in unparsed_sources(inventory) if not gap.stops), *_gaps_in_variables(own)]


def unapplied_limits(own: Variables, new_open_ports: Callable[[], Iterable[Port]]) -> list[str]:
    """Return a problem for each port that a run would open, although a file that Ansible does not apply can limit it."""
    problems = []
    for gap in _gaps_in_variables(own):
        for port in new_open_ports():
            if any(port.published in port_range(ports) and port.protocol == protocol for ports, protocol in gap.limited):
                harm = f"the run would open {port.published}/{port.protocol} for any client. This file can have its limit"
                problems.append(f"{gap.place}: {harm}, but {gap.reason} {gap.way_around}")
    return problems


def files_for_no_host(own: Variables) -> list[str]:
    """Return the files with our variables that Ansible leaves out by its own rules."""
    inventory = inventory_of_task(own.raw)
    if inventory is None:
        return []
    paths = [short_path(path) for path, names in unused_files(inventory, own.raw["playbook_dir"]) if _lacks(own, path, names)]
    return [path if PurePath(path).suffix in YAML_SUFFIXES else f"{path} (its name must end in .yml)" for path in paths]


def _gaps_in_variables(own: Variables) -> list[Gap]:
    inventory = inventory_of_task(own.raw)
    if inventory is None:
        return []
    folder = own.raw["playbook_dir"]
    skipped = [*misspelled_groups(inventory, folder), *misspelled_files(inventory), *hidden_files(inventory, folder)]
    return [*dangling_links(inventory, folder), *(gap for gap, names in skipped if _lacks(own, gap.path, names))]


def _lacks(own: Variables, path: str, names: set[str]) -> bool:
    """Return whether a file has variables for us, and a host has none of them from there. -e and vars_files can read any file."""
    ours = names & _names_for_us(own)
    # the name keeps the place of its first definition
    places = [where(own.raw[name]) or where(own.raw, name) for name in ours if name in own.raw]
    return bool(ours) and not any(place.partition(":")[0] == short_path(path) for place in places)


def our_names() -> set[str]:
    """Return the variables that describe a swarm."""
    names = set(VARIABLES)
    for role in (*ROLES_OF_SITE, "edge"):
        names.update(variables_by_role()[role])
    return names


def _names_for_us(own: Variables) -> set[str]:
    """Return our variables, and those that their templates use."""
    names = our_names()
    names.update(referenced_names([own.raw[name] for name in names if name in own.raw]))
    return names.difference(own.ignored, FOREIGN_VALUES)
