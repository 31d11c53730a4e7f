# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""YAML documents of Compose files: their values with variables replaced, and the places of `!reset` and `!override`.

The nodes come from PyYAML. Their scalars have the values that Docker's YAML library gives them (github.com/yaml/go-yaml, resolve.go).
So `22:22`, `yes` and dates are strings.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from typing import Any

from .interpolate import substitute
from .model import Place

PLAIN = "!plain"
"""The tag of scalars without quotes and without a tag in the file."""
STRING = "tag:yaml.org,2002:str"
MAX_VALUES = 200_000
"""Aliases can refer to aliases, so that a short file contains billions of values."""
_RESET = object()
_WORDS = {"null": None, "true": True, "false": False}
_CONSTANTS = {"": None, "~": None, **{form: _WORDS[word] for word in _WORDS for form in (word, word.upper(), word.capitalize())}}
_INTEGER = re.compile(r"([-+]?)(?:(0|[1-9][0-9]*)|0o?([0-7]+)|0x([0-9a-f]+)|0b([01]+))", re.IGNORECASE)
_FLOAT = re.compile(r"[-+]?(?:\.[0-9]+|[0-9]+(?:\.[0-9]*)?)(?:[eE][-+]?[0-9]+)?")
Path = tuple[str, ...]


@dataclass(frozen=True)
class Document:
    """One YAML document. The values at the paths in `replaced` are not merged: they replace what earlier files set."""

    place: Place
    values: Any
    replaced: tuple[Path, ...]


def read_document(node: Any, place: Place, variables: Mapping[str, str]) -> Document:
    """The document with this root node. Raises InvalidFile."""
    reader = _Reader(place, variables)
    return Document(place, reader.value(node, place, ()), tuple(reader.replaced))


def name_in(node: Any) -> str:
    """The text of the top-level option `name`, which is needed before the other values: they can use it as ${COMPOSE_PROJECT_NAME}."""
    options = node.value if node.id == "mapping" else []
    return next((str(value.value) for name, value in options if name.value == "name" and value.id == "scalar"), "")


class _Reader:
    def __init__(self, root: Place, variables: Mapping[str, str]) -> None:
        self.replaced: list[Path] = []
        self._root = root
        self._variables = variables
        self._open: list[Any] = []
        self._count = 0

    def value(self, node: Any, place: Place, path: Path) -> Any:
        self._count += 1
        if self._count > MAX_VALUES:
            raise self._root.error(f"the file has more than {MAX_VALUES} values, with aliases expanded. Remove nested aliases.")
        if any(node is each for each in self._open):
            raise place.error("the alias refers to the value that contains it. Remove the alias.")
        if node.tag in ("!reset", "!override"):
            self.replaced.append(path)
        if node.tag == "!reset":
            return _RESET
        if node.id == "scalar":
            return self._scalar(node, place)
        self._open.append(node)
        found = self._mapping(node, place, path) if node.id == "mapping" else self._sequence(node, place, path)
        self._open.pop()
        return found

    def _scalar(self, node: Any, place: Place) -> Any:
        # a quoted or block scalar has a style
        value = node.value if node.style or node.tag == STRING else resolve(node.value)
        if not isinstance(value, str):
            return value
        try:
            return substitute(value, self._variables, self._root.unset)
        except ValueError as error:
            raise place.error(str(error)) from None

    def _sequence(self, node: Any, place: Place, path: Path) -> list[Any]:
        found = [self.value(each, place.entry(index), (*path, str(index))) for index, each in enumerate(node.value)]
        return [each for each in found if each is not _RESET]

    def _mapping(self, node: Any, place: Place, path: Path) -> dict[str, Any]:
        own: dict[str, Any] = {}
        inherited: dict[str, Any] = {}
        for key, each in node.value:
            if key.id != "scalar":
                raise place.error(f"line {key.start_mark.line + 1} has a list or a mapping as the name of an option. Use a string.")
            if key.value == "<<":
                for merged in self._merged(each, place, path):
                    inherited = {**merged, **inherited}
            elif key.value in own:
                raise place.option(key.value).error(f"the option is set again in line {key.start_mark.line + 1}. Remove one of them.")
            else:
                own[key.value] = self.value(each, place.option(key.value), (*path, key.value))
        return {name: each for name, each in {**inherited, **own}.items() if each is not _RESET}

    def _merged(self, node: Any, place: Place, path: Path) -> Iterator[dict[str, Any]]:
        """The mappings of a merge key (`<<: *name` or `<<: [*first, *second]`)."""
        for each in node.value if node.id == "sequence" else [node]:
            if each.id != "mapping":
                raise place.option("<<").error("only a mapping can be merged. Use an alias of a mapping.")
            yield self.value(each, place, path)


def resolve(text: str) -> Any:
    """The value of a scalar without quotes."""
    if text in _CONSTANTS:
        return _CONSTANTS[text]
    number = text.replace("_", "")
    if not text[0].isdigit() and text[0] not in "+-.":
        return text
    found = _INTEGER.fullmatch(number)
    if found:
        sign, *digits = found.groups()
        value = next(int(each, base) for each, base in zip(digits, (10, 8, 16, 2)) if each)
        return -value if sign == "-" else value
    return float(number) if _FLOAT.fullmatch(number) else text
