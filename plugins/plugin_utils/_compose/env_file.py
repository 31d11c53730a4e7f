# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Files with environment variables: `.env`, and those of the options `env_file` and `label_file`.

Source: "Env_file format" in 05-services.md of the Compose specification.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Callable

from .interpolate import substitute

_STATEMENT = re.compile(
    r"""\s* (?: \#[^\n]* | (?:export[ \t]+)? (?P<name>[\w.\-\[\]]+) [ \t]* (?P<given>[=:])? (?(given)
        [ \t]* (?: '(?P<single>(?:\\.|[^'\\])*)' [ \t]*(?:\#[^\n]*)? (?=\n|$)
                 | "(?P<double>(?:\\.|[^"\\])*)" [ \t]*(?:\#[^\n]*)? (?=\n|$)
                 | (?P<plain>(?![ \t]*['"])[^\n]*) )
        | [ \t]*(?=\n|$) ) )""",
    re.VERBOSE | re.DOTALL,
)
_COMMENT = re.compile(r"(?:^|\s)#.*")
_ESCAPE = re.compile(r"\\([abfnrtv\"\\$]|0[0-7]{0,3})")
_ESCAPED = {"a": "\a", "b": "\b", "f": "\f", "n": "\n", "r": "\r", "t": "\t", "v": "\v", '"': '"', "\\": "\\", "$": "$$"}


def parse_env_file(text: str, variables: Mapping[str, str], unset: Callable[[str], None]) -> dict[str, str]:
    """The variables that a file defines. A name without a value takes it from `variables`, or is left out.

    Raises ValueError with the number of the line, and without its content, which can be a secret.
    """
    text = text.lstrip("\ufeff").replace("\r\n", "\n").rstrip()
    found: dict[str, str] = {}
    position = 0
    while position < len(text):
        statement = _STATEMENT.match(text, position)
        if statement is None:
            raise ValueError(f"line {_line(text, position)} is not valid. Use NAME=value, with the same quote before and after the value.")
        position = statement.end()
        name = statement["name"]
        if name and statement["given"]:
            try:
                found[name] = _value(statement, {**found, **variables}, unset)
            except ValueError as error:
                raise ValueError(f"line {_line(text, statement.start())}: {error}") from None
        elif name in variables:
            found[name] = variables[name]
    return found


def parse_raw_file(text: str, variables: Mapping[str, str]) -> dict[str, str]:
    """The variables of a file with `format: raw`: the value is everything after the equal sign."""
    found = {}
    for line in text.lstrip("\ufeff").replace("\r\n", "\n").split("\n"):
        name, equals, value = line.lstrip().partition("=")
        if not name.startswith("#") and (equals or name in variables):
            found[name] = value if equals else variables[name]
    return found


def _value(statement: re.Match[str], variables: Mapping[str, str], unset: Callable[[str], None]) -> str:
    if statement["single"] is not None:
        return statement["single"].replace("\\'", "'")
    if statement["double"] is not None:
        return substitute(_ESCAPE.sub(_unescape, statement["double"]), variables, unset)
    return substitute(_COMMENT.sub("", statement["plain"]).strip(), variables, unset)


def _unescape(found: re.Match[str]) -> str:
    return _ESCAPED.get(found[1]) or chr(int(found[1], 8))


def _line(text: str, position: int) -> int:
    """The number of the line with the first character after blank lines."""
    blank = len(text[position:]) - len(text[position:].lstrip())
    return text.count("\n", 0, position + blank) + 1
