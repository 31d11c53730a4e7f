# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Variables in the text of Compose files and env files: `$NAME`, `${NAME}`, and `${NAME}` with a default, a replacement or an error.

Source: 12-interpolation.md of the Compose specification.
"""

import re
from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass

from .limits import MAX_FILE, MAX_LEVELS, MIB
from .model import Message

_VARIABLE = re.compile(r"\$(?:(\$)|([A-Za-z_][A-Za-z0-9_]*)|\{)")
_BRACED = re.compile(r"([A-Za-z_][A-Za-z0-9_]*)(?:(:?)([-+?])|\Z)")


class Incomplete(str):
    """A value of an env file that has lost a part to an unset variable. Its `cause` is a problem only if the stack uses the value."""

    __slots__ = ("cause",)
    cause: Message


def substitute(text: str, variables: Mapping[str, str], unset: Callable[[str], None], absent: set[str] | None = None) -> str:
    """Return the text with the values of its variables.

    Calls `unset` with the name of each variable that has neither a value nor a default, or whose value is Incomplete.
    `absent` gets all variables without a value.
    Raises ValueError if the text is not valid, or if it requires a variable that is not set.
    """
    if "$" not in text:
        return text
    parts, length = [], 0
    template = _Template(text, variables, unset, set() if absent is None else absent, _pairs_of_braces(text))
    for part in template.parts(0, len(text), 0):
        parts.append(part)
        length += len(part)
        if length > MAX_FILE:
            raise ValueError(f"the value has more than {MAX_FILE // MIB} MiB with its variables. Remove variables that repeat others.")
    return "".join(parts)


def names_without_default(text: str) -> set[str]:
    """Return the variables for which the text has nothing, or an error, if they are not set."""
    names = bare_names(text)
    for start, end in _pairs_of_braces(text).items():
        found = _BRACED.match(text, start, end) if start else None
        if found and (found[3] != "-" or found.end() == end):
            names.add(found[1])
    return names


def bare_names(text: str) -> set[str]:
    """Return the names of the variables that the text uses without braces."""
    return {found[2] for found in _VARIABLE.finditer(text) if found[2]}


def _pairs_of_braces(text: str) -> dict[int, int]:
    """Return the position of the closing brace of each `${`, by the position after it. A default can contain pairs of braces."""
    found, opened = {}, []
    for brace in re.finditer("[{}]", text):
        if brace[0] == "{":
            opened.append(brace.end() if text[brace.start() - 1] == "$" else 0)
        elif opened:
            found[opened.pop()] = brace.start()
    return found


@dataclass(frozen=True)
class _Template:
    text: str
    variables: Mapping[str, str]
    unset: Callable[[str], None]
    absent: set[str]
    closing: Mapping[int, int]

    def parts(self, position: int, stop: int, level: int) -> Iterator[str]:
        if level > MAX_LEVELS:
            raise ValueError(f"variables are nested more than {MAX_LEVELS} levels deep. Use fewer levels.")
        while found := _VARIABLE.search(self.text, position, stop):
            yield self.text[position : found.start()]
            position = found.end()
            if found.lastindex:
                yield found[1] or self._value(found[2])
                continue
            end = self.closing.get(position, stop)
            end = end if end < stop else self.text.find("}", position, stop)
            if end < 0:
                raise ValueError("a variable that begins with ${ has no closing brace. Add it, or write $$ for a dollar sign.")
            yield from self._braced(position, end, level)
            position = end + 1
        yield self.text[position:stop]

    def _value(self, name: str) -> str:
        if name not in self.variables:
            self.absent.add(name)
        if name not in self.variables or isinstance(self.variables[name], Incomplete):
            self.unset(name)
        return self.variables.get(name, "")

    def _braced(self, start: int, stop: int, level: int) -> Iterator[str]:
        found = _BRACED.match(self.text, start, stop)
        if found is None:
            # without the text, which can be a part of a password
            raise ValueError("a variable is not valid. Use a name such as ${TAG}, or write $$ for a dollar sign.")
        name, colon, operator = found.groups()
        value = self.variables.get(name)
        if value is None:
            self.absent.add(name)
        present = bool(value) if colon else value is not None
        if operator is None:
            yield self._value(name)
        elif operator == "?" and not present:
            reason = self.text[found.end() : stop] or f"Set {name}."
            raise ValueError(f"the variable {name} is {'empty or ' if colon else ''}not set. {reason}")
        elif present != (operator == "+"):
            yield self._value(name) if present else ""
        else:
            yield from self.parts(found.end(), stop, level + 1)
