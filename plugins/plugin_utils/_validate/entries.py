# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds all mistakes in a list. A module stops at invalid options, before it compares the entries with each other."""

from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import cached_property, partial
from typing import Any

from ...module_utils._base.core.errors import place_of
from ...module_utils._base.core.table import Json
from .._inventory.source import located, where
from .._inventory.templates import UNKNOWN
from .._model.variables import Variables
from .places import mentions, position, typed_value

IDENTITY = ("name", "path", "port", "container")
"""The first of these options that an entry has identifies it."""


@dataclass(eq=False)
class Entry:
    """The `options` of an object. `place` returns the file and the line for the path of an option.

    The parser has `dropped` some options, and a module has `removed` others. An object from a Compose file has its `stack`.
    `index` is the position in the user's list, of which the parser can have dropped entries.
    """

    options: Json
    place: Callable[..., str]
    removed: set[str] = field(default_factory=set)
    dropped: frozenset[str] = frozenset()
    stack: str = ""
    index: int | None = None

    @property
    def lost(self) -> frozenset[str]:
        """The options that the user wrote, and that are unknown or not valid."""
        return self.dropped | self.removed

    @cached_property
    def name(self) -> str:
        return _identity(self.options)

    @property
    def is_present(self) -> bool:
        return self.options.get("state") != "absent"

    def explains(self, message: str, option: str) -> bool:
        """Return whether a placeholder or a removed option can be the only cause of a message about an option."""
        # without content_base64, a secret lacks its "content"
        removed = {*self.removed, *(name.partition("_")[0] for name in self.removed)}
        if any(mentions(message, name) for name in removed):
            return True
        if option:
            return names_placeholder(message, {option: self.options.get(option)})
        return names_placeholder(message, self.options)


def names_placeholder(message: str, value: Any, option: str = "") -> bool:
    """Return whether a message names an option whose value is a placeholder. It does not show a value that can be secret."""
    if isinstance(value, Mapping):
        return any(names_placeholder(message, inner, name) for name, inner in value.items())
    if isinstance(value, list):
        return any(names_placeholder(message, inner, option) for inner in value)
    return UNKNOWN in str(value) and mentions(message, option)


def entries_of(own: Variables, variables: Sequence[str], requested: Sequence[Json]) -> list[Entry]:
    """Return the entries that a module gets, with their places in these variables."""
    values = [typed_value(own, name) for name in variables]
    typed = [entry for value in values if isinstance(value, list) for entry in value]
    positions = {id(entry): index for value in values if isinstance(value, list) for index, entry in enumerate(value)}
    by_name: dict[str, list[Any]] = {}
    for entry in typed:
        by_name.setdefault(_identity(entry), []).append(entry)
    entries = []
    for index, options in enumerate(requested):
        source = None
        if by_name.get(_identity(options)):
            source = by_name[_identity(options)].pop(0)
        elif len(typed) == len(requested):
            # its name is a template
            source = typed[index]
        entries.append(Entry(dict(options), partial(where, source), dropped=_dropped(source, options), index=positions.get(id(source))))
    return entries


def _dropped(written: Any, parsed: Json) -> frozenset[str]:
    """Return the options of an entry that the parser has left out. Half a placement would choose other nodes."""
    if not isinstance(written, Mapping):
        return frozenset()
    dropped = {option for option in written if written[option] is not None and option not in parsed}
    placement = written.get("placement")
    if isinstance(placement, Mapping) and any(placement[key] and not parsed.get("placement", {}).get(key) for key in placement):
        dropped.add("placement")
    return frozenset(dropped)


def find_problems(
    entries: list[Entry], name: str, spec: Json, problems_of: Callable[[list[Json]], Sequence[str]]
) -> Iterator[tuple[str, str]]:
    """Yield each problem with its place. Remove what was refused from the `entries`, and ask again.

    `name` is the option with the list, and `spec` has the options of an entry. Each round but the last removes an option or an entry.
    """
    positions = {entry: index if entry.index is None else entry.index for index, entry in enumerate(entries)}
    has_changed = True
    while has_changed:
        refused: list[tuple[Entry, str]] = []
        for message in problems_of([entry.options for entry in entries]):
            place = place_of(message)
            if not place or place.option != name:
                yield "", with_place(entries, name, message)
                continue
            entry, option = entries[place.index], next(iter(place.keys), "")
            if not entry.explains(message, option):
                as_written = replace(place, index=positions[entry])
                yield entry.place(*place.keys), f"{as_written}{message.removeprefix(str(place))}"
            refused.append((entry, option))
        unusable = {entry for entry, option in dict.fromkeys(refused) if not _remove_option(entry, option, spec)}
        entries[:] = [entry for entry in entries if entry not in unusable]
        has_changed = bool(refused)


def with_place(entries: Sequence[Entry], name: str, message: str) -> str:
    """Return a message with the place of the entry of the list `name` that it is about, if there is one."""
    if place := place_of(message):
        return located(entries[place.index].place(), message) if place.option == name else message
    named = [entry for entry in entries if entry.name in message and mentions(message, entry.name)]
    if not named:
        return message
    if not message.startswith("port "):
        return located(min(named, key=lambda entry: position(message, entry.name)).place(), message)
    first, *others = dict.fromkeys(entry.place("publish") for entry in named)
    return located(first, f"{message} See also {', '.join(others)}." if any(others) else message)


def _remove_option(entry: Entry, option: str, spec: Json) -> bool:
    """Remove an option. Returns False if its entry needs it, or if the problem names none."""
    if option not in entry.options or option in IDENTITY or spec[option].get("required"):
        return False
    del entry.options[option]
    entry.removed.add(option)
    return True


def _identity(entry: Any) -> str:
    if not isinstance(entry, Mapping):
        return ""
    values = [entry.get(option) for option in IDENTITY]
    return next((str(value) for value in values if isinstance(value, (str, int))), "")
