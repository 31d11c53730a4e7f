# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What adopt has read from a host, and the entry of an object."""

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from functools import cached_property
from typing import Any

from ...module_utils._base.core.errors import EngineError, SwarmError
from ...module_utils._base.core.item import Item
from ...module_utils._base.core.table import Json, Table, Values, differences, parse, show
from ...module_utils._cluster.membership.model import Membership, read_membership
from ...module_utils._networks.definitions.read import NOT_FOUND
from ...module_utils._operations.swarm.read_documents import JOINED_WITH
from ...module_utils._services.containers.read import DEFAULTS

PROJECT_LABEL = "com.docker.compose.project"
NO_ENTRY = "It has no entry, and stays as it is."


@dataclass(frozen=True)
class Host:
    """A host of the run with the answers of its Engine, or the `error` of the read. `connection` has variables such as ansible_user."""

    name: str
    documents: Mapping[str, Any] = field(repr=False)
    connection: Mapping[str, Any] = field(default_factory=dict)
    error: str = ""

    @cached_property
    def membership(self) -> Membership:
        return read_membership(self.documents.get("/info") or {}, self.documents.get(JOINED_WITH))

    @property
    def defaults(self) -> Mapping[str, Any]:
        """Return the keys of its daemon.json that Docker copies into new containers and networks."""
        return self.documents.get(DEFAULTS) or {}

    def get(self, path: str, query: Mapping[str, Any] | None = None) -> Any:
        """Return the Engine's recorded answer, so that the readers of the modules work on the controller, too."""
        if path not in self.documents:
            raise EngineError(f"GET {path}", NOT_FOUND, "not found")
        return self.documents[path]


def without_defaults(table: Table, values: Values, defaults: Values) -> Json:
    """Return the options as users write them, without those that have the value in `defaults`, else the default of their row."""
    return show(
        table,
        {row.option: values[row.option] for row in table if values.get(row.option) not in (None, defaults.get(row.option, row.absent))},
    )


def accepted(table: Table, current: Item, options: Json, check: Callable[[Item], None], where: str, notes: list[str]) -> Json:
    """Return the options that `site` accepts, and finds unchanged. The others stay unmanaged, and get a note. `check` raises SwarmError."""

    def problem(given: Json) -> str:
        try:
            item = Item(current.name, parse(table, given, where), where=where)
            check(item)
        except SwarmError as error:
            return " ".join(str(error).splitlines())
        differing = differences(table, item.values, current.values)
        return f"{where}.{differing[0].option}: the inventory has no form for this value." if differing else ""

    if not problem(options):
        return options
    kept: Json = {}
    for option, value in options.items():
        reason = problem({**kept, option: value})
        if reason:
            notes.append(f"{reason} The entry has no `{option}`, so its current value stays.")
        else:
            kept[option] = value
    return kept


def of_compose(item: Item, where: str, notes: list[str]) -> bool:
    """Return whether `docker compose` has created a container, a network or a volume.

    It gets a note then, since Compose can recreate it.
    """
    found = PROJECT_LABEL in item.values["labels"]
    if found:
        notes.append(f"{where}: `docker compose` manages it. {NO_ENTRY}")
    return found


def filled(options: Mapping[str, Any]) -> Json:
    """Return the options that are not empty."""
    return {option: value for option, value in options.items() if value not in (None, "", [], {})}
