# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Options that are lists of entries, such as the mounts of a service. Each entry has its own option table.

If the list is set, it is complete: other entries are removed. In an entry, an option that is not set is unmanaged, like everything in the
Engine's JSON that the table does not know.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any, Callable

from . import table
from .table import Json, Kind, Row, Table, Unfit


class Entry(dict[str, Any]):
    """The canonical values of one entry by option name. An entry of the user is a plain mapping."""


Entries = tuple[Entry, ...]


def _unchanged(entry: Entry, _place: str = "") -> Entry:
    return entry


@dataclass(frozen=True)
class Records:
    """The type of the entries of a list.

    `key` has the options that identify an entry. `required` has the required options (by default the key). With `ordered`, another order of
    the entries is a change. `fresh` is the Engine's JSON of a new entry. If an option in `renewed` changes, the other values are reset.
    `complete` completes and checks an entry of the user (its values, and its place such as "[1]"). It raises Unfit.
    `writable` returns the values of an entry that the Engine may get.
    The order of the user is always kept, since Docker replaces the tasks of a service if an update has another one (IsTaskDirty).
    """

    rows: Table
    key: tuple[str, ...]
    ordered: bool = False
    fresh: Mapping[str, Any] | None = None
    renewed: tuple[str, ...] = ()
    required: tuple[str, ...] = ()
    complete: Callable[[Entry, str], Entry] = _unchanged
    writable: Callable[[Entry], Entry] = _unchanged

    def kind(self) -> Kind:
        """Return the type of such an option."""
        options = table.argument_spec(self.rows)
        for name in self.required or self.key:
            options[name]["required"] = True
        return Kind(
            "list",
            self.parse,
            self.show,
            self.read,
            self.write,
            self.same,
            self.merge,
            elements="dict",
            options=options,
            rows=self.rows,
        )

    def row(self, option: str, path: str) -> Row:
        """Return the row of such an option, a list at `path` in the Engine's JSON."""
        *parents, name = path.split("/")

        def put(document: Json, value: Entries) -> None:
            level = table.nested(document, parents)
            level[name] = self.put(level.get(name) or (), value)

        return Row(option, path, self.kind(), absent=(), put=put)

    def name(self, entry: Mapping[str, Any]) -> tuple[Any, ...]:
        """Return the values that identify an entry."""
        return tuple(entry.get(option) for option in self.key)

    def parse(self, value: Any) -> Entries:
        """Return canonical entries. Raises Unfit with the invalid value's place."""
        entries: list[Entry] = []
        for index, written in enumerate(value):
            place = f"[{index}]"
            entry = written if isinstance(written, Entry) else self.complete(self._parsed(written, place), place)
            if any(self.name(entry) == self.name(other) for other in entries):
                raise Unfit(f"each {' and '.join(self.key)} only once", place, "/".join(str(part) for part in self.name(entry)))
            entries.append(entry)
        return tuple(entries)

    def _parsed(self, written: Any, place: str) -> Entry:
        if not isinstance(written, Mapping):
            raise Unfit("an entry with the options " + ", ".join(row.option for row in self.rows), place, written)
        entry = Entry()
        for row in self.rows:
            value = table.dig(written, row.option.split("."))
            if value is None:
                continue
            try:
                entry[row.option] = row.kind.parse(value)
            except Unfit as error:
                raise Unfit(str(error), f"{place}.{row.option}{error.place}", error.found) from None
            except ValueError as error:
                raise Unfit(str(error), f"{place}.{row.option}", value) from None
        return entry

    def show(self, entries: Entries) -> list[dict[str, Any]]:
        """Return the entries as users write them."""
        return [table.show(self.rows, entry) for entry in entries]

    def read(self, value: Sequence[Mapping[str, Any]]) -> Entries:
        """Parse the Engine's list."""
        found = [{row.option: table.get(row, raw) for row in self.rows} for raw in value]
        return tuple(Entry((option, item) for option, item in entry.items() if item is not None) for entry in found)

    def write(self, entries: Entries) -> list[Json]:
        """Return the Engine's list for new entries."""
        return self.put((), entries)

    def put(self, there: Sequence[Mapping[str, Any]], entries: Entries) -> list[Json]:
        """Update the Engine's list. Entries keep the values that are not requested."""
        raws = {self.name(entry): raw for raw in there for entry in self.read([raw])}
        written = []
        for entry in entries:
            raw = raws.get(self.name(entry))
            keeps = raw is not None and not self._renews(entry, self.read([raw])[0])
            base = raw if raw is not None and keeps else self.fresh or {}
            written.append(table.write(self.rows, self.writable(entry), base))
        return written

    def _renews(self, requested: Entry, found: Entry) -> bool:
        return any(option in requested and requested[option] != found.get(option) for option in self.renewed)

    def same(self, requested: Entries, found: Entries) -> bool:
        """Return whether the lists have the same entries, with the requested values."""
        there = {self.name(entry): entry for entry in found}
        if len(requested) != len(there) or (
            self.ordered and [self.name(item) for item in requested] != [self.name(item) for item in found]
        ):
            return False
        return all(self.name(entry) in there and self._agrees(entry, there[self.name(entry)]) for entry in requested)

    def _agrees(self, requested: Entry, found: Entry) -> bool:
        return all(row.kind.same(requested[row.option], found.get(row.option)) for row in self.rows if row.option in requested)

    def merge(self, requested: Entries, found: Entries | None) -> Entries:
        """Complete the requested entries with their current values."""
        there = {self.name(entry): entry for entry in found or ()}
        merged = []
        for entry in requested:
            kept = there.get(self.name(entry), Entry())
            merged.append(entry if self._renews(entry, kept) else Entry({**kept, **entry}))
        return tuple(merged)
