# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The inventory that Ansible has loaded. A plugin gets only its hosts and groups in public, and not which sources have failed."""

import os
import re
from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from ansible import constants
from ansible.errors import AnsibleError
from ansible.inventory.data import InventoryData
from ansible.inventory.manager import InventoryManager
from ansible.plugins.loader import inventory_loader
from ansible.utils.path import unfrackpath

from .ansible_internals import inventory_behind, loader_of, parsed_sources, running_inventory

DEFAULT_SOURCE = "/etc/ansible/hosts"
NO_SOURCE = r"^\.|^(host_vars|group_vars|vars_plugins)$"
"""The names that Ansible skips in an inventory folder, whatever its settings are."""


class LoadedInventory:
    """`sources` are the paths of `-i`. `parsed` has each file that a plugin accepted. `groups` and `hosts` are Ansible's objects."""

    def __init__(self, manager: Any, sources: Sequence[str]) -> None:
        self.loader = loader_of(manager)
        self.groups: Mapping[str, Any] = manager.groups
        self.hosts: Mapping[str, Any] = manager.hosts
        self.parsed = frozenset(os.path.abspath(source) for source in parsed_sources(manager) if source)
        self.sources = [str(unfrackpath(source, follow=False)) for source in sources if _is_path(source)]

    def files(self) -> Iterator[str]:
        """Yield the paths that Ansible has offered to its plugins."""
        for source in self.sources:
            yield from _files(source)

    def parser_error(self, plugin: str, path: str) -> BaseException | None:
        """Return why a plugin refuses a file. Ansible prints this error, and does not keep it."""
        try:
            inventory_loader.get(plugin).parse(InventoryData(), self.loader, path)
        except (AnsibleError, AttributeError, LookupError, TypeError, ValueError) as error:
            return error
        return None


def error_line(error: BaseException | None) -> int:
    """Return the line of a parser's error, or of the error that caused it. 0 if it is unknown."""
    if error is None:
        return 0
    return getattr(getattr(error, "obj", None), "line_num", 0) or error_line(error.__context__)


def inventory_of_task(variables: Mapping[str, Any]) -> LoadedInventory | None:
    """Return the inventory behind the variables of a host. None if they come from none."""
    manager = inventory_behind(variables)
    return LoadedInventory(manager, variables["ansible_inventory_sources"]) if manager else None


def inventory_of_play(variables: Mapping[str, Any], loader: Any) -> LoadedInventory:
    """Return the inventory for the keyword `hosts`, which has no `hostvars`. Only the callers of its template have it.

    To read it again is the last resort: a script would run twice, and can fail only the first time.
    """
    sources = variables["ansible_inventory_sources"]
    return LoadedInventory(running_inventory() or InventoryManager(loader, sources), sources)


def _is_path(source: str) -> bool:
    """Return false for a list of hosts, and for a default that does not exist."""
    if os.path.exists(source):
        return True
    return bool(source) and "," not in source and source != DEFAULT_SOURCE


def _files(path: str) -> Iterator[str]:
    if not os.path.isdir(path):
        yield path
        return
    for name in sorted(os.listdir(path)):
        is_ignored = any(re.search(pattern, name) for pattern in (NO_SOURCE, *constants.INVENTORY_IGNORE_PATTERNS))
        if not is_ignored and not name.endswith(tuple(constants.INVENTORY_IGNORE_EXTS)):
            yield from _files(os.path.join(path, name))
