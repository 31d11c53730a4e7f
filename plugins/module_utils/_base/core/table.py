# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Option tables: one row for each option.

The argument spec, the parser, the reader of the Engine's JSON, the comparison, the writer and the diff all use the same rows. Values are
flat, by option name ("update_config.order"), and in one canonical form. An option without a requested value is unmanaged: it is neither
compared nor changed.
"""

from __future__ import annotations

import copy
import functools
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from typing import Any, Callable

from .errors import InvalidEntry, InvalidOption, OptionErrors, at
from .sensitive import hide_change
from .wording import describe_change, value_text

Json = dict[str, Any]
Document = Mapping[str, Any]
"""JSON that is only read, such as an answer of the Engine."""
Values = Mapping[str, Any]
Path = tuple[str, ...]
ENGINES: Mapping[tuple[int, int], str] = {
    (1, 41): "20.10",
    (1, 42): "23.0",
    (1, 43): "24.0",
    (1, 44): "25.0",
    (1, 45): "26.0",
    (1, 46): "27.0",
    (1, 48): "28.0",
    (1, 52): "29.0",
}
"""The first release of the Engine with each API version (docs.docker.com/reference/api/engine)."""
NOTHING: tuple[Any, ...] = ("", (), {})
EMPTY: tuple[Any, ...] = (*NOTHING, 0)


def _same(requested: Any, found: Any) -> bool:
    return bool(requested == found)


def _identity(value: Any) -> Any:
    return value


def _requested(requested: Any, _found: Any) -> Any:
    return requested


@dataclass(frozen=True)
class Kind:
    """The type of an option: in the argument spec, in the canonical form, in the output and in the Engine's JSON.

    `parse` converts the user's value to the canonical form, and does not change a canonical value. It raises ValueError with a description
    of valid values. `show` converts back to the form that users write. `read` and `write` convert from and to the Engine's JSON. `same`
    compares the requested with the current value. `merge` completes the requested value with the parts of the current value that it does
    not define. If the value is a list of entries, `rows` are the options of each entry.
    """

    type: str
    parse: Callable[[Any], Any] = _identity
    show: Callable[[Any], Any] = _identity
    read: Callable[[Any], Any] = _identity
    write: Callable[[Any], Any] = _identity
    same: Callable[[Any, Any], bool] = _same
    merge: Callable[[Any, Any], Any] = _requested
    elements: str | None = None
    choices: tuple[str, ...] = ()
    options: Mapping[str, Any] | None = None
    rows: tuple[Row, ...] = ()


class Unfit(ValueError):
    """A part of a value is not valid: `place` is the part ("[1].gateway"), `found` its value. The text describes valid values."""

    def __init__(self, expected: str, place: str, found: Any) -> None:
        super().__init__(expected)
        self.place = place
        self.found = found


@dataclass(frozen=True)
class Row:
    """One option of an object.

    `option` is its name, with dots for suboptions. `path` is its place in the Engine's JSON, with "/" between the keys. `get` and `put`
    replace the path if the value depends on several keys. `absent` is the canonical value if the key is missing. `since` is the first API
    version with this option. An option that is not `mutable` can only be set when the object is created. A `quiet` option is shown only if
    its value differs from `absent`. `no_log` is false if only the name of the option sounds like a secret.
    """

    option: str
    path: str
    kind: Kind
    absent: Any = None
    mutable: bool = True
    since: tuple[int, int] = (1, 41)
    quiet: bool = False
    no_log: bool | None = None
    get: Callable[[Mapping[str, Any]], Any] | None = None
    put: Callable[[Json, Any], None] | None = None

    @functools.cached_property
    def keys(self) -> Path:
        return tuple(self.path.split("/"))


Table = tuple[Row, ...]


@dataclass(frozen=True)
class Difference:
    """An option whose current value (`found`) differs from the requested one. Both are as users write them, without credentials."""

    option: str
    requested: Any
    found: Any
    mutable: bool

    def __str__(self) -> str:
        return f"{self.option} is {value_text(self.found, self.option)}, not {value_text(self.requested, self.option)}"

    @property
    def change(self) -> str:
        """Return the change: "replicas from 1 to 2"."""
        return describe_change(self.option, self.found, self.requested)


def argument_spec(table: Table) -> dict[str, Any]:
    """Return an object's argument spec, with nested suboptions."""
    spec: dict[str, Any] = {}
    for row in table:
        entry: dict[str, Any] = {"type": row.kind.type}
        if row.no_log is not None:
            entry["no_log"] = row.no_log
        if row.kind.elements:
            entry["elements"] = row.kind.elements
        if row.kind.choices:
            entry["choices"] = list(row.kind.choices)
        if row.kind.options is not None:
            entry["options"] = copy.deepcopy(dict(row.kind.options))
        *parents, name = row.option.split(".")
        level = spec
        for parent in parents:
            level = level.setdefault(parent, {"type": "dict", "options": {}})["options"]
        level[name] = entry
    return spec


def parse(table: Table, options: Mapping[str, Any], item: str) -> dict[str, Any]:
    """Return the canonical values of the options that are set (not None).

    Raises InvalidOption, which names `item` and each option that is not valid.
    """
    values: dict[str, Any] = {}
    errors = OptionErrors()
    for row in table:
        written = dig(options, row.option.split("."))
        if written is not None:
            with errors.collect():
                values[row.option] = _parse(row, written, item)
    errors.check()
    return values


def _parse(row: Row, written: Any, item: str) -> Any:
    try:
        return row.kind.parse(written)
    except Unfit as error:
        raise InvalidOption(at(item, f"{row.option}{error.place}"), str(error), error.found) from None
    except ValueError as error:
        raise InvalidOption(at(item, row.option), str(error), written) from None


def read(table: Table, document: Mapping[str, Any]) -> dict[str, Any]:
    """Return all canonical values in the Engine's JSON."""
    return {row.option: get(row, document) for row in table}


def write(table: Table, values: Values, document: Mapping[str, Any]) -> Json:
    """Copy the Engine's JSON, and change only the given values."""
    result: Json = copy.deepcopy(dict(document))
    for row in table:
        if row.option in values:
            put(row, result, values[row.option])
    return result


def differences(table: Table, requested: Values, found: Values) -> tuple[Difference, ...]:
    """Return the options that differ from the request, in the table's order."""
    return tuple(
        _difference(row, row.kind.merge(requested[row.option], found.get(row.option)), found.get(row.option))
        for row in table
        if row.option in requested and not row.kind.same(requested[row.option], found.get(row.option))
    )


def _difference(row: Row, requested: Any, found: Any) -> Difference:
    option = row.option.rpartition(".")[2]
    before, after = hide_change({option: _shown(row, found)}, {option: _shown(row, requested)})
    return Difference(row.option, after[option], before[option], row.mutable)


def merged(table: Table, requested: Values, found: Values) -> dict[str, Any]:
    """Return the values after the update. An equal option keeps its current form."""
    result = dict(found)
    for row in table:
        if row.option in requested and not row.kind.same(requested[row.option], found.get(row.option)):
            result[row.option] = row.kind.merge(requested[row.option], found.get(row.option))
    return result


def show(table: Table, values: Values) -> dict[str, Any]:
    """Return the values as users write them, nested, without empty options that were never set."""
    result: dict[str, Any] = {}
    for row in table:
        value = values.get(row.option)
        if value is None or _as_if_unset(row, value):
            continue
        *parents, name = row.option.split(".")
        level = result
        for parent in parents:
            level = level.setdefault(parent, {})
        level[name] = row.kind.show(value)
    return result


def too_new(table: Table, values: Values, api: tuple[int, int]) -> list[tuple[str, tuple[int, int]]]:
    """Return the options, also of entries, that need a newer API, each with its first version."""
    found = [(row.option, row.since) for row in table if row.option in values and row.since > api]
    for row in table:
        for entry in values.get(row.option) or () if row.kind.rows else ():
            inner = [(f"{row.option}.{option}", since) for option, since in too_new(row.kind.rows, entry, api)]
            found += [need for need in inner if need not in found]
    return found


def check_api(table: Table, values: Values, api: tuple[int, int], item: str) -> None:
    """Raise SwarmError for an option that needs a newer Engine, which would ignore it without an error."""
    for option, since in too_new(table, values, api):
        raise InvalidEntry(at(item, option), f"this option needs {_engine(since)}, and this host has {_engine(api)}. Remove the option.")


def _engine(api: tuple[int, int]) -> str:
    newest = max((known for known in ENGINES if known <= api), default=None)
    return f"API {api[0]}.{api[1]}" + (f" (Docker {ENGINES[newest]})" if newest else "")


def _as_if_unset(row: Row, value: Any) -> bool:
    if row.quiet:
        return bool(value == row.absent)
    return value in NOTHING if row.absent is None else value in EMPTY and value == row.absent and not isinstance(value, bool)


def _shown(row: Row, value: Any) -> Any:
    return None if value is None else row.kind.show(value)


def get(row: Row, document: Mapping[str, Any]) -> Any:
    """Return a row's canonical value in the Engine's JSON."""
    if row.get is not None:
        return row.get(document)
    value = dig(document, row.keys)
    return row.absent if value is None else row.kind.read(value)


def put(row: Row, document: Json, value: Any) -> None:
    """Set a row's value in the Engine's JSON."""
    if row.put is not None:
        row.put(document, value)
        return
    *parents, name = row.keys
    nested(document, parents)[name] = row.kind.write(value)


def nested(document: Json, keys: Iterable[str]) -> Json:
    """Return the object under nested keys. Create those that are missing or null."""
    for key in keys:
        if not isinstance(document.get(key), dict):
            document[key] = {}
        document = document[key]
    return document


def dig(document: Mapping[str, Any] | Any, keys: Iterable[str]) -> Any:
    """Return the value under nested keys, or None."""
    for key in keys:
        # isinstance() is slow for an abstract class, and this function runs for each option of each object
        if not isinstance(document, dict) and (document is None or not isinstance(document, Mapping)):
            return None
        document = document.get(key)
    return document
