# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Files with environment variables: `.env`, and those of the options `env_file` and `label_file`.

Docker has two parsers: that of `docker compose` (compose-go, dotenv/parser.go), and that of `docker stack deploy` (docker/cli, pkg/kvfile),
which the Compose specification calls `raw`. Messages have the number of a line, and never its content, which can be a secret.
"""

import re
from collections import ChainMap
from collections.abc import Iterator, Mapping
from typing import Any

from .interpolate import Incomplete, substitute
from .model import NOT_TEXT, Place

_BLANK = "[ \t\v\f\x85\xa0]"
_BETWEEN = re.compile(r"\s+|#[^\n]*")
_NAME = re.compile(rf"(?:export{_BLANK}+(?![\s=:]))?([\w.\-\[\]]*){_BLANK}*(?:([=:]){_BLANK}*|$)", re.MULTILINE)
_MEANT_FOR_COMPOSE = re.compile(r"""^['"\s]| #|\s$""")
_QUOTE_OR_ESCAPE = {quote: re.compile(rf"\\.|({quote})", re.DOTALL) for quote in "'\""}
_ESCAPE = re.compile(r"\\([abfnrtv\"\\$]|0[0-9]{0,3})")
_ESCAPED = {"a": "\a", "b": "\b", "f": "\f", "n": "\n", "r": "\r", "t": "\t", "v": "\v", '"': '"', "\\": "\\", "$": "$$"}


def parse_env_file(text: str, variables: Mapping[str, str], found: dict[str, str], place: Place) -> None:
    """Add the variables of a file to `found`, as `docker compose` reads them. Values can use `variables`, and then those in `found`.

    A name without a value takes it from `variables`, or is left out. Raises InvalidFile.
    """
    known: Mapping[str, str] = ChainMap[str, Any](variables, found)  # type: ignore[arg-type]
    for line, name, quote, written in _statements(text, place):
        if written is None and name not in variables:
            continue
        try:
            value = variables[name] if written is None else _value(name, quote, written, known, place.at(line))
        except ValueError as error:
            raise place.at(line).error(str(error)) from None
        place.tally.count(place, characters=len(value))
        found[name] = _checked(value, line, place)


def _statements(text: str, place: Place) -> Iterator[tuple[int, str, str, str | None]]:
    """Yield the line, name, quote and text of each variable."""
    position, counted, line, last = 0, 0, 1, -1
    while position < len(text):
        if skipped := _BETWEEN.match(text, position):
            position = skipped.end()
            continue
        line, counted = line + text.count("\n", counted, position), position
        start = _NAME.match(text, position)
        if start is None:
            raise place.at(line).error(f"line {line} is not valid. Use NAME=value, with the same quote before and after the value.")
        if last >= 0 and text.find("\n", last, position) < 0:
            place.tally.count(place, 1)
            place.at(line).doubt("the text after the closing quote is not a part of the value. Put the whole value in quotes.")
        quote, written, position = _written(text, start.end(), line, place) if start[2] else ("", None, start.end())
        last = position
        if start[1]:
            yield line, start[1], quote, written


def _written(text: str, start: int, line: int, place: Place) -> tuple[str, str, int]:
    """Return the quote and the text of the value that begins at `start`, and the position after it."""
    quote = text[start : start + 1]
    if quote in _QUOTE_OR_ESCAPE:
        end = next((mark.start() for mark in _QUOTE_OR_ESCAPE[quote].finditer(text, start + 1) if mark[1]), None)
        if end is None:
            raise place.at(line).error(f"the value has no closing quote. Add {quote} after it.")
        return quote, text[start + 1 : end], end + 1
    if quote == "#" and text[start - 1].isspace():
        place.at(line).doubt("Docker reads the comment as the value, since no value is before it. Use NAME='' # comment.")
    end = text.find("\n", start)
    end = len(text) if end < 0 else end
    return "", text[start:end].partition(" #")[0].rstrip(), end


def _value(name: str, quote: str, written: str, variables: Mapping[str, str], place: Place) -> str:
    if quote == "'":
        return written.replace("\\'", "'")
    unset: list[str] = []
    value = substitute(_ESCAPE.sub(_unescape, written) if quote else written, variables, unset.append)
    if not unset:
        return value
    # the name after a dollar sign can be the rest of a password
    fix = "Put the value in single quotes to keep the dollar sign, or set the variable."
    own = place.message(f"the value of {name} has a $ before a name that is not set, and would lose that part. {fix}")
    incomplete = Incomplete(value)
    incomplete.cause = getattr(variables.get(unset[0]), "cause", own)
    return incomplete


def _unescape(found: re.Match[str]) -> str:
    """Return the text of an escape. Of an octal escape that is not valid, Docker removes the zero."""
    digits = found[1][1:]
    return _ESCAPED.get(found[1]) or (chr(int(digits, 8)) if re.fullmatch("[0-3][0-7]{2}", digits) else f"\\{digits}")


def parse_raw_file(text: str, variables: Mapping[str, str], place: Place) -> dict[str, str]:
    """Return the variables of a file as `docker stack deploy` reads them: the value is everything after the equal sign.

    Raises InvalidFile.
    """
    if line := _line_that_is_not_raw(text):
        fix = "Use NAME=value without `export` and without spaces, or remove `format: raw`."
        raise place.at(line).error(f"line {line} is not valid. {fix}")
    found = {}
    for line, name, value in _raw_lines(text):
        if value is not None or name in variables:
            found[_checked(name, line, place)] = _checked(variables[name] if value is None else value, line, place)
            place.tally.count(place, characters=len(found[name]))
    return found


def parse_short_file(text: str, variables: Mapping[str, str], found: dict[str, str], place: Place) -> None:
    """Add the variables of `env_file: FILE` to `found`. It has the rules of `docker stack deploy`, unless that refuses the file."""
    if _line_that_is_not_raw(text):
        parse_env_file(text, variables, found, place)
        return
    if line := next((line for line, _name, value in _raw_lines(text) if _MEANT_FOR_COMPOSE.search(value or "")), 0):
        fix = "To remove them as docker compose does, write the entry of env_file as `- path: FILE`. To keep them, add `format: raw` to it"
        place.at(line).doubt(f"quotes, comments and spaces are a part of the value, as with docker stack deploy. {fix}.")
    found.update(parse_raw_file(text, variables, place))


def _line_that_is_not_raw(text: str) -> int:
    """Return the first line that `docker stack deploy` refuses, such as `export A=1` or `A = 1`. 0 if there is none."""
    return next((line for line, name, _value in _raw_lines(text) if not name or " " in name or "\t" in name), 0)


def _raw_lines(text: str) -> Iterator[tuple[int, str, str | None]]:
    for line, written in enumerate(text.split("\n"), 1):
        name, equals, value = written.lstrip().partition("=")
        if (name or equals) and not name.startswith("#"):
            # spaces at the end of a line are not visible in an editor
            yield line, name if equals else name.rstrip(), value if equals else None


def _checked(value: str, line: int, place: Place) -> str:
    """Return the value if a variable can have it."""
    if NOT_TEXT.search(value):
        raise place.at(line).error(f"line {line} is not text in UTF-8. Save the file as UTF-8.")
    return value
