# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The values that Jinja has inserted into a file. YAML and env files have a syntax, to which they can lose a part."""

import re
from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass, field

_EXPRESSION = re.compile(r"\{\{(.{0,1000}?)\}\}")
_STATEMENT = re.compile(r"\{%.{0,1000}?%\}|\{#.{0,1000}?#\}")
_FOR_SYNTAX = re.compile(r"""\|\s*(?:[\w.]+\.)?(?:to_?(?:nice_)?(?:json|yaml)|quote|join|indent|comment|replace\(.['"\\])""")
"""With these filters, the user has written the syntax on purpose."""
_HARMLESS = re.compile(r"(?!null$|Null$|NULL$)[\w./@+=-]*")
_CREDENTIAL = re.compile("pass|pw|secret|token|key|vault|auth|credential", re.IGNORECASE)
_OF_OTHER_TEMPLATE = re.compile(r"\s*(?:-|[\w.-]+:) ([&!#]\S+)")


@dataclass(frozen=True)
class Inserted:
    """A value in the rendered text. Lines begin at 0, and `before` is the beginning of its line."""

    line: int
    before: str = field(repr=False)
    text: str = field(repr=False)
    expression: str = ""

    @property
    def is_credential(self) -> bool:
        """Whether its names say that the value is not meant as syntax."""
        return bool(_CREDENTIAL.search(f"{self.before} {self.expression}"))

    @property
    def has_own_quotes(self) -> bool:
        """Whether the user can have quoted the value for this file."""
        return bool(re.fullmatch(r"""(['"]).*\1""", self.text))


def inserted_values(source: str, rendered: str) -> Iterator[Inserted]:
    """Yield the values with special characters, by a comparison of the lines.

    A second rendering with marks would repeat each lookup.
    """
    lines = dict.fromkeys(_STATEMENT.sub("", line).strip() for line in source.split("\n"))
    patterns = [_EXPRESSION.split(line) for line in lines if _EXPRESSION.search(line)]
    patterns = [parts for parts in patterns if any(parts[::2])]
    # the line with the most fixed text fits best
    patterns.sort(key=lambda parts: -len("".join(parts[::2])))
    for number, line in enumerate(rendered.split("\n")):
        if line.strip() not in lines and not line.lstrip().startswith("#"):
            yield from (value for value in _of_line(number, line, patterns) if _is_data(value))


def _is_data(value: Inserted) -> bool:
    is_literal = value.text in value.expression
    return not (is_literal or _HARMLESS.fullmatch(value.text) or _FOR_SYNTAX.search(value.expression))


def _of_line(number: int, line: str, patterns: Collection[Sequence[str]]) -> list[Inserted]:
    matches = [(parts, found) for parts in patterns if (found := _matched(number, line, parts))]
    if not matches:
        included = _OF_OTHER_TEMPLATE.fullmatch(line)
        return [Inserted(number, line[: included.start(1)], included[1])] if included else []
    best, values = matches[0]
    # of lines such as `- {{ a }}` and `- {{ b | to_json }}`, each can be the source
    alike = [found for parts, found in matches if parts[::2] == best[::2]]
    if any(value.has_own_quotes or value.text.startswith(("[", "{")) for value in values):
        return min(alike, key=lambda found: sum(map(_is_data, found)))
    return max(alike, key=lambda found: sum(_is_data(value) + value.is_credential / 2 for value in found))


def _matched(number: int, line: str, parts: Sequence[str]) -> list[Inserted]:
    """Return the values in a line, if it has the fixed texts of `parts`, which alternate with expressions."""
    text = line.lstrip()
    if not (text.startswith(parts[0]) and text.rstrip().endswith(parts[-1])):
        return []
    start = len(line) - len(text) + len(parts[0])
    found = []
    for index in range(1, len(parts), 2):
        expression, following = parts[index : index + 2]
        find = line.rstrip().rfind if index + 2 == len(parts) else line.find
        end = find(following, start)
        if end < 0:
            return []
        found.append(Inserted(number, line[:start], line[start:end], expression))
        start = end + len(following)
    return found
