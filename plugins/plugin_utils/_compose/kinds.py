# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The types of values in Compose files.

Each type converts a value to the long syntax, and merges it with the value of an earlier file (13-merge.md of the Compose specification).
"""

from __future__ import annotations

import difflib
import re
import shlex
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any, Callable

from ...module_utils._core import values
from ...module_utils._core.errors import OptionErrors, SwarmError
from ...module_utils._core.private import hide
from .model import Json, Place


def _override(_base: Any, value: Any) -> Any:
    return value


@dataclass(frozen=True)
class Kind:
    """A type of value. `parse` returns the long syntax, or raises SwarmError. `merge` combines an earlier and a later value.

    An option without a value (`ports:`) counts as not set, unless its type is `nullable`.
    """

    parse: Callable[[Any, Place], Any]
    merge: Callable[[Any, Any], Any] = _override
    nullable: bool = False


def invalid(place: Place, expected: str, found: Any) -> SwarmError:
    """The error for a value. `expected` describes valid values."""
    if found == "":
        return place.error(f"the value is empty. Set the variables in it, or use {expected}.")
    shown = "a list" if isinstance(found, list) else "a mapping" if isinstance(found, Mapping) else repr(hide(found))
    return place.error(f"{shown} is not valid. Use {expected}.")


def text(value: Any, place: Place) -> str:
    """A string. Numbers and booleans become the text that Docker's CLI makes of them."""
    if isinstance(value, bool):
        return "true" if value else "false"
    if isinstance(value, float) and value.is_integer() and abs(value) < 1e21:
        return str(int(value))
    if isinstance(value, (str, int, float)):
        return str(value)
    raise invalid(place, "a string", value)


def checked(check: Callable[[Any], Any]) -> Kind:
    """A string that `check` accepts. The value stays as it is, such as "1m30s"."""

    def parse(value: Any, place: Place) -> str:
        found = text(value, place)
        try:
            check(found)
        except ValueError as error:
            raise invalid(place, str(error), value) from None
        return found

    return Kind(parse)


def number(convert: Callable[[str], Any], expected: str) -> Kind:
    """A number, or its text."""

    def parse(value: Any, place: Place) -> Any:
        try:
            return convert(text(value, place))
        except ValueError:
            raise invalid(place, expected, value) from None

    return Kind(parse)


def flag(value: Any, place: Place) -> bool:
    """True or false. Docker's CLI also accepts the words of YAML 1.1."""
    found = {"true": True, "yes": True, "on": True, "y": True, "false": False, "no": False, "off": False, "n": False}
    if str(value).lower() not in found:
        raise invalid(place, "true or false", value)
    return found[str(value).lower()]


def _processors(written: str) -> None:
    if not re.fullmatch(r"\d+(\.\d*)?|\.\d+", written):
        raise ValueError("a number of processors such as 0.5")


def choice(*names: str) -> Kind:
    """One of a few words."""

    def parse(value: Any, place: Place) -> str:
        if value not in names:
            raise invalid(place, " or ".join(names) if len(names) < 3 else f"one of {', '.join(names)}", value)
        return str(value)

    return Kind(parse)


def path(value: Any, place: Place) -> str:
    """An absolute path on this controller."""
    return place.absolute(text(value, place))


_WORD = re.compile(r"""\#[^\n]*|(?:\\.|'[^']*'|"(?:\\.|[^"\\])*"|[^ \t\r\n\\'"])+""", re.DOTALL)
_QUOTED = re.compile(r"""'([^']*)'|"((?:\\.|[^"\\])*)"|\\(.)""", re.DOTALL)


def _unquoted(found: re.Match[str]) -> str:
    return found[1] or found[3] or re.sub(r"\\(.)", r"\1", found[2] or "", flags=re.DOTALL)


def _words(written: str) -> list[str]:
    """The words of a command, as Docker's CLI splits it (google/shlex). Unlike shlex.split(), it drops each backslash in double quotes."""
    shlex.split(written)  # raises ValueError if a quote has no end
    return [_QUOTED.sub(_unquoted, word) for word in _WORD.findall(written) if not word.startswith("#")]


def command(value: Any, place: Place) -> list[str] | None:
    """A list of arguments from a list, or from a string with the quotes of a shell. None is the command of the image."""
    if value is None or isinstance(value, list):
        return value and [text(each, place.entry(index)) for index, each in enumerate(value)]
    try:
        return _words(text(value, place))
    except ValueError as error:
        raise place.error(f"the command is not valid: {error}. Check its quotes.") from None


def listed(entry: Kind, key: Callable[[Any], Any] = lambda each: each, what: str = "") -> Kind:
    """A list, or a single entry. A later entry replaces one with the same key. `what` is the key in the warning about such an entry."""

    def parse(value: Any, place: Place) -> list[Any]:
        found: Json = {}
        errors = OptionErrors()
        for index, each in enumerate(value if isinstance(value, list) else [value]):
            with errors.collect():
                parsed = entry.parse(each, place.entry(index))
                for one in parsed if isinstance(parsed, list) else [parsed]:
                    if what and found.get(key(one), one) != one:
                        place.entry(index).warn(f"the {what} is in several entries, and the last one is used. Remove the others.")
                    found[key(one)] = one
        errors.check()
        return list(found.values())

    def merge(base: Sequence[Any], value: Sequence[Any]) -> list[Any]:
        return list({key(each): each for each in (*base, *value)}.values())

    return Kind(parse, merge)


def pairs(empty: str | None = "") -> Kind:
    """Names with strings, from a mapping or from a list of NAME=value. `empty` is the value of a name without one."""

    def parse(value: Any, place: Place) -> dict[str, str | None]:
        if isinstance(value, Mapping):
            return {name: empty if each is None else text(each, place.option(name)) for name, each in value.items()}
        if not isinstance(value, list):
            raise place.error("the value must be a mapping, or a list of NAME=value.")
        found: dict[str, str | None] = {}
        for index, each in enumerate(value):
            name, equals, content = text(each, place.entry(index)).partition("=")
            found[name] = content if equals else empty
        return found

    return Kind(parse, lambda base, value: {**base, **value})


def mapping(kind: Kind, names: Callable[[Any, Place], Any] | None = None) -> Kind:
    """Values by names that the user chooses. `names` converts the short syntax, such as a list of names, to a mapping."""

    def parse(value: Any, place: Place) -> Json:
        given = names(value, place) if names else value
        if not isinstance(given, Mapping):
            raise invalid(place, "a mapping", value)
        found = {}
        errors = OptionErrors()
        for name, each in given.items():
            with errors.collect():
                found[name] = kind.parse(each, place.option(name))
        errors.check()
        return found

    return Kind(parse, lambda base, value: _merge(base, value, lambda _name: kind))


def named(value: Any, place: Place) -> Any:
    """A mapping from a list of names, for `mapping`."""
    return {text(each, place.entry(index)): None for index, each in enumerate(value)} if isinstance(value, list) else value


def options(table: Mapping[str, Kind], required: str = "", short: Callable[[Any, Place], Any] | None = None) -> Kind:
    """A mapping with the options in the table. `short` converts a value that is no mapping. Options that begin with `x-` are allowed.

    `required` has the names of the options that must be there.
    """

    def parse(value: Any, place: Place) -> Json:
        given = {} if value is None else short(value, place) if short and not isinstance(value, Mapping) else value
        if not isinstance(given, Mapping):
            raise invalid(place, "a mapping of options", value)
        found = {}
        errors = OptionErrors()
        for name, each in given.items():
            with errors.collect():
                if name.startswith("x-"):
                    found[name] = each
                elif name not in table:
                    raise place.option(name).error(_unknown(name, table))
                elif each is not None or table[name].nullable:
                    found[name] = table[name].parse(each, place.option(name))
        errors.check()
        missing = [name for name in required.split() if name not in found]
        if missing:
            raise place.error(f"the option {missing[0]} is missing. Add it.")
        return found

    return Kind(parse, lambda base, value: _merge(base, value, lambda name: table.get(name, ANY)))


def _unknown(name: str, table: Mapping[str, Kind]) -> str:
    similar = difflib.get_close_matches(name, table, 1)
    return f"unknown option. {f'Did you mean {similar[0]}?' if similar else f'Remove it, or rename it to x-{name} to ignore it.'}"


def _merge(base: Mapping[str, Any], value: Mapping[str, Any], kind_of: Callable[[str], Kind]) -> Json:
    return {**base, **{name: kind_of(name).merge(base[name], each) if name in base else each for name, each in value.items()}}


ANY = Kind(lambda value, _place: value)
TEXT = Kind(text)
PATH = Kind(path)
FLAG = Kind(flag)
INTEGER = number(int, "a whole number")
NUMBER = number(float, "a number")
DURATION = checked(values.duration)
SIZE = checked(values.size)
CPUS = checked(_processors)
COMMAND = Kind(command, nullable=True)
TEXTS = listed(TEXT)
PAIRS = pairs()
