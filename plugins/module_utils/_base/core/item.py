# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""One object of a list, as the planners compare it: requested or current."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any, TypeVar

from .errors import InvalidOption, OptionErrors, at, entry_at
from .table import Table, parse

Key = TypeVar("Key")
Value = TypeVar("Value")
OUR_LABELS = "io.meshwork.swarm."
"""The prefix of this collection's own labels. An update of the labels by the user neither compares nor removes them."""
OWNER_LABEL = OUR_LABELS + "owned"
"""The label of objects that this collection created. `exclusive: true` removes only objects with this label."""
STACK_LABEL = "com.docker.stack.namespace"
"""The label with the name of the stack, on services, networks, secrets and configs (docker/cli cli/compose/convert)."""
RECORD_PREFIX = "meshwork.swarm.release."
"""The beginning of the name of each config with a record of this collection."""
TAKEOVER_LABEL = OUR_LABELS + "takeover"
"""The label of a record that lists the services which an entry has taken over without an update."""
JOURNAL = OUR_LABELS + "journal."
"""The prefix of labels that hold what a run needs to continue after an interruption."""


@dataclass(frozen=True)
class Item:
    """One object. `values` are canonical values by option name.

    Requested: only the options that are set, with `state` and `where` ("networks[3] (backend)").
    Current: all options of the table, with the `id`, the whole `document` (JSON) and the `version` of the object in the Engine.
    """

    name: str
    values: Mapping[str, Any] = field(default_factory=dict)
    state: str = "present"
    where: str = ""
    id: str = ""
    version: int = 0
    document: Mapping[str, Any] = field(default_factory=dict)


def parse_items(table: Table, entries: Sequence[Mapping[str, Any]], option: str, key: str = "name") -> tuple[Item, ...]:
    """Parse a list option. Raises InvalidOption for all invalid options, and for duplicate names."""
    items: list[Item] = []
    seen: dict[str, int] = {}
    errors = OptionErrors()
    for index, entry in enumerate(entries):
        name = str(entry.get(key) or "")
        where = entry_at(option, index, str(entry.get("name") or name))
        if name and name in seen:
            with errors.collect():
                raise InvalidOption(at(where, key), f"each {key} only once", name, f"{option}[{seen[name]}] has the same {key}")
        seen[name] = index
        state = str(entry.get("state") or "present")
        with errors.collect():
            items.append(Item(name, parse(table, entry, where), state, where))
    errors.check()
    return tuple(items)


def grouped(pairs: Iterable[tuple[Key, Value]]) -> dict[Key, list[Value]]:
    """Return the values of each key, in their order."""
    found: dict[Key, list[Value]] = {}
    for key, value in pairs:
        found.setdefault(key, []).append(value)
    return found


def owned(labels: Mapping[str, str]) -> bool:
    """Return whether this collection created the object."""
    return OWNER_LABEL in labels


def owner_label(requested: Mapping[str, str] | None) -> dict[str, str]:
    """Return this collection's label for a new object with the `requested` labels.

    An object of a stack belongs to the stack: `exclusive` does not remove it, as it is not in the same list.
    """
    return {} if STACK_LABEL in (requested or {}) else {OWNER_LABEL: "true"}


def of_users(labels: Mapping[str, str]) -> dict[str, str]:
    """Return the user's labels."""
    return {name: value for name, value in labels.items() if not name.startswith(OUR_LABELS)}


def of_ours(labels: Mapping[str, str]) -> dict[str, str]:
    """Return this collection's labels."""
    return {name: value for name, value in labels.items() if name.startswith(OUR_LABELS)}


def check_labels(item: Item) -> None:
    """Raise InvalidOption for a label with the prefix of this collection, since it would never be compared."""
    for name in of_ours(item.values.get("labels") or {}):
        expected = f"a name without the prefix {OUR_LABELS}, which is reserved for this collection"
        raise InvalidOption(at(item.where, "labels"), expected, name)
