# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The types of values in Compose files.

Each type converts a value to the long syntax, and merges it with the value of an earlier file (13-merge.md of the Compose specification).
"""

import difflib
import math
import re
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from ...module_utils._base.core import values
from ...module_utils._base.core.errors import OptionErrors, SwarmError
from ...module_utils._base.core.private import hide
from .model import Json, Place
from .scalars import Plain, docker_text, number_of

MAX_SHOWN = 200
"""No port, number, duration or size is as long. A longer value is not parsed, and no message repeats it."""


def _override(_base: Any, value: Any) -> Any:
    return value


@dataclass(frozen=True)
class Kind:
    """A type of value. `parse` returns the long syntax, or raises SwarmError. `merge` combines an earlier and a later value.

    An option without a value (`ports:`) counts as not set, unless its type is `nullable`. So does an empty string (`${MODE:-}`) if its
    type is `optional`.
    """

    parse: Callable[[Any, Place], Any]
    merge: Callable[[Any, Any], Any] = _override
    nullable: bool = False
    optional: bool = False


def invalid(place: Place, expected: str, found: Any) -> SwarmError:
    """Return the error for a value. `expected` describes valid values."""
    if found == "":
        return place.error(f"the value is empty. Set the variables in it, or use {expected}.")
    if isinstance(found, (list, Mapping)):
        shown = "a list" if isinstance(found, list) else "a mapping"
    elif len(str(found)) > MAX_SHOWN:
        shown = f"a text of {len(str(found))} characters"
    else:
        shown = str(found) if isinstance(found, Plain) and number_of(found) is not None else repr(hide(found))
    return place.error(f"{shown} is not valid. Use {expected}.")


def text(value: Any, place: Place) -> str:
    """Parse a string. A scalar without quotes stays as it was typed."""
    if isinstance(value, (str, int, float)):
        return str(value)
    raise invalid(place, "a string", value)


def _resolved(value: Any, place: Place) -> str:
    """Return the value in a mapping such as `environment`, where Docker accepts numbers, and formats them again."""
    found = docker_text(value) if isinstance(value, Plain) else text(value, place)
    if isinstance(value, Plain) and found.lower() != value.lower():
        # without the value, which can be a password
        place.doubt("Docker reads the value as a number and changes it, such as 1.10 to 1.1. Put the value in quotes.")
    return str(found)


def checked(convert: Callable[[str], Any], expected: str = "", optional: bool = False) -> Kind:
    """Return the kind of a short value that `convert` parses.

    `convert` raises ValueError, with a valid value in words unless `expected` has one.
    """

    def parse(value: Any, place: Place) -> Any:
        number = number_of(value) if isinstance(value, Plain) else None
        if number is None:
            written = text(value, place)
        elif number == int(number):
            written = str(int(number))
        else:
            written = str(number)
        try:
            return convert(written if len(written) <= MAX_SHOWN else "?")
        except ValueError as error:
            raise invalid(place, expected or str(error), value) from None

    return Kind(parse, optional=optional)


def _kept(check: Callable[[str], Any]) -> Callable[[str], str]:
    """Return a function that checks a value and keeps it as it is, such as "1m30s"."""
    return lambda written: (check(written), written)[1]


def _number(written: str) -> float:
    if not math.isfinite(float(written)):
        raise ValueError(written)
    return float(written)


def flag(value: Any, place: Place) -> bool:
    """Parse true or false. Docker's CLI also accepts the words of YAML 1.1."""
    found = {"true": True, "yes": True, "on": True, "y": True, "false": False, "no": False, "off": False, "n": False}
    if str(value).lower() not in found:
        raise invalid(place, "true or false", value)
    return found[str(value).lower()]


def _processors(written: str) -> str:
    if _number(written) < 0:
        raise ValueError(written)
    return f"{abs(float(written)):.9f}".rstrip("0").rstrip(".")


def choice(*names: str) -> Kind:
    """Return the kind for one of a few words, in any letter case unless that is what distinguishes them."""

    def parse(value: Any, place: Place) -> str:
        found = str(value) if value in names else str(value).lower()
        if found not in names:
            raise invalid(place, " or ".join(names) if len(names) < 3 else f"one of {', '.join(names)}", value)
        return found

    return Kind(parse, optional=True)


def path(value: Any, place: Place) -> str:
    """Return an absolute path on this controller."""
    return place.absolute(text(value, place))


_PART = re.compile(r"""([ \t\r\n]+)|\\(.)|(['"])|([^ \t\r\n\\'"]+|\\)""", re.DOTALL)


def _words(written: str, place: Place) -> list[str]:
    """Return the words of a command, as Docker's CLI splits it (google/shlex).

    Unlike shlex.split(), it drops each backslash in double quotes.
    """
    words: list[list[str]] = []
    position, between, quote = 0, True, ""
    while found := _PART.match(written, position):
        position = found.end()
        if between and (found[1] or found[0].startswith("#")):
            position = position if found[1] else written.find("\n", position) + 1 or len(written)
            continue
        if found[0] == "\\":
            raise ValueError("No escaped character")
        place.tally.count(place, between)
        words += [[]] if between else []
        between = bool(found[1]) and not quote
        if found[3] == "'" and not quote:
            end = written.find("'", position)
            if end < 0:
                raise ValueError("No closing quotation")
            words[-1].append(written[position:end])
            position = end + 1
        elif found[3] == '"':
            quote = "" if quote else '"'
        elif not between:
            words[-1].append(found[2] or found[0])
    if quote:
        raise ValueError("No closing quotation")
    return ["".join(parts) for parts in words]


def command(value: Any, place: Place) -> list[str] | None:
    """Return a list of arguments from a list, or from a string with the quotes of a shell. None is the command of the image."""
    if value is None or isinstance(value, list):
        return value and [text(argument, place.entry(index)) for index, argument in enumerate(value)]
    try:
        return _words(text(value, place), place)
    except ValueError as error:
        raise place.error(f"the command is not valid: {error}. Check its quotes.") from None


def listed(entry: Kind, key: Callable[[Any], Any] = lambda item: item, what: str = "") -> Kind:
    """Return the kind for a list, or a single entry.

    A later entry replaces one with the same key. `what` is the key in the message about such an entry.
    """

    def parse(value: Any, place: Place) -> list[Any]:
        found: Json = {}
        errors = OptionErrors()
        for index, item in enumerate(value if isinstance(value, list) else [value]):
            with errors.collect():
                parsed = entry.parse(item, place.entry(index))
                for one in parsed if isinstance(parsed, list) else [parsed]:
                    if what and found.get(key(one), one) != one:
                        place.entry(index).doubt(f"the {what} is in several entries, and only the last one would count. Remove the others.")
                    found[key(one)] = one
        errors.check()
        return list(found.values())

    def merge(base: Sequence[Any], value: Sequence[Any]) -> list[Any]:
        by_key = {key(item): item for item in (*base, *value)}
        return list(by_key.values())

    return Kind(parse, merge)


def pairs(empty: str | None = "") -> Kind:
    """Return the kind for names with strings, from a mapping or from a list of NAME=value. `empty` is the value of a name without one."""

    def parse(value: Any, place: Place) -> dict[str, str | None]:
        if isinstance(value, Mapping):
            return {name: empty if item is None else _resolved(item, place.option(name)) for name, item in value.items()}
        if not isinstance(value, list):
            raise place.error("the value must be a mapping, or a list of NAME=value.")
        found: dict[str, str | None] = {}
        for index, item in enumerate(value):
            name, equals, content = text(item, place.entry(index)).partition("=")
            if ": " in name or name != name.rstrip():
                place.entry(index).doubt("Docker reads all before the equal sign as the name. Write NAME=value without spaces.")
            found[name] = content if equals else empty
        return found

    return Kind(parse, lambda base, value: {**base, **value})


def mapping(kind: Kind, names: Callable[[Any, Place], Any] | None = None) -> Kind:
    """Return the kind for values by names that the user chooses.

    `names` converts the short syntax, such as a list of names, to a mapping.
    """

    def parse(value: Any, place: Place) -> Json:
        given = names(value, place) if names else value
        if not isinstance(given, Mapping):
            raise invalid(place, "a mapping", value)
        found = {}
        errors = OptionErrors()
        for name, item in given.items():
            with errors.collect():
                found[name] = kind.parse(item, place.option(name))
        errors.check()
        return found

    return Kind(parse, lambda base, value: _merge(base, value, lambda _name: kind))


def named(value: Any, place: Place) -> Any:
    """Return a mapping from a list of names, for `mapping`."""
    return {text(item, place.entry(index)): None for index, item in enumerate(value)} if isinstance(value, list) else value


def options(table: Mapping[str, Kind], required: str = "", short: Callable[[Any, Place], Any] | None = None) -> Kind:
    """Return the kind for a mapping with the options in the table.

    `short` converts a value that is no mapping. Other options with `x-` are ignored.

    `required` has the names of the options that must be there.
    """

    def parse(value: Any, place: Place) -> Json:
        given = value
        if value is None:
            given = {}
        elif short and not isinstance(value, Mapping):
            given = short(value, place)
        if not isinstance(given, Mapping):
            raise invalid(place, "a mapping of options", value)
        found = {}
        errors = OptionErrors()
        for name, item in given.items():
            if name.startswith("x-") and name not in table:
                continue
            with errors.collect():
                if name not in table:
                    raise place.option(name).error(_unknown(name, table))
                if (item is not None or table[name].nullable) and not (item == "" and table[name].optional):
                    found[name] = table[name].parse(item, place.option(name))
        errors.check()
        missing = [name for name in required.split() if name not in found]
        if missing:
            raise place.error(f"the option {missing[0]} is missing. Add it.")
        return found

    return Kind(parse, lambda base, value: _merge(base, value, lambda name: table.get(name, ANY)))


def _unknown(name: str, table: Mapping[str, Kind]) -> str:
    if name in ("replace", "pinned", "prune", "on_failure", "failure_timeout"):
        return f"unknown option. Set `{name}` in the entry of this stack in swarm_stacks."
    similar = difflib.get_close_matches(name, table, 1)
    return f"unknown option. {f'Did you mean {similar[0]}?' if similar else f'Remove it, or rename it to x-{name} to ignore it.'}"


def _merge(base: Mapping[str, Any], value: Mapping[str, Any], kind_of: Callable[[str], Kind]) -> Json:
    merged = dict(base)
    for name, later in value.items():
        merged[name] = kind_of(name).merge(base[name], later) if name in base else later
    return merged


ANY = Kind(lambda value, _place: value)
TEXT = Kind(text)
PATH = Kind(path)
FLAG = Kind(flag)
INTEGER = checked(int, "a whole number")
NUMBER = checked(_number, "a number")
DURATION = checked(_kept(values.duration))
SIZE = checked(_kept(values.size))
MEMORY = checked(lambda written: -1 if written == "-1" else _kept(values.size)(written))
"""-1 means no limit."""
CPUS = checked(_processors, "a number of processors such as 0.5", optional=True)
COMMAND = Kind(command, nullable=True)
TEXTS = listed(TEXT)
PAIRS = pairs()
