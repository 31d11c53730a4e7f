# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""YAML documents of Compose files: their values with variables replaced, and the places of `!reset` and `!override`."""

# pylint checks for Python 3.13, which evaluates annotations at once.
# pylint: disable=undefined-variable

import base64
import re
from collections import ChainMap
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from typing import Any

from .interpolate import Incomplete, bare_names, substitute
from .limits import MAX_NAME
from .model import SUFFIX, Json, Message, Place
from .scalars import NULLS, Plain

_YAML = "tag:yaml.org,2002:"
_RESOLVED = ("", "!", "!override", *(_YAML + name for name in ("int", "float", "bool", "null", "timestamp")))
"""The tags of scalars that need not be strings."""
_RESET = object()
_REFERENCES = ("volumes", "networks", "secrets", "configs")
_REFERENCE = re.compile(r"\0*\w[\w.\0-]*(:[^\0]*)?")
"""The name of an object, and the rest of a mount. A zero byte stands for an unset variable."""


@dataclass
class YamlNode:
    """A scalar with its text, or a sequence or mapping with its `children`. In a mapping, each name is followed by its value.

    `size` is the number of values and `height` the number of levels, with aliases expanded.
    """

    kind: str
    line: int
    tag: str = ""
    text: str = ""
    quoted: bool = False
    children: tuple[YamlNode, ...] = ()
    size: int = 1
    height: int = 0

    def items(self) -> Iterator[tuple[YamlNode, YamlNode]]:
        """Return the names and values of a mapping."""
        return zip(self.children[::2], self.children[1::2], strict=False) if self.kind == "mapping" else iter(())


@dataclass(frozen=True)
class YamlDocument:
    """One YAML document. `replaced` has the shape of the values, with True for each value that replaces what earlier files set."""

    place: Place
    values: Any
    replaced: Json


def read_document(node: YamlNode, place: Place, variables: Mapping[str, str]) -> YamlDocument:
    """Return the document with this root node. Raises InvalidFile."""
    if node.tag in ("!reset", "!override"):
        raise place.error(f"{node.tag} is not valid for a whole file. Put it before the value of an option.")
    reader = _Reader(variables)
    return YamlDocument(place, reader.value(node, place, ()), reader.replaced)


def name_in(node: YamlNode) -> str:
    """Return the text of the top-level option `name`, which the other values can use as ${COMPOSE_PROJECT_NAME}."""
    return next((value.text for name, value in node.items() if name.text == "name"), "")


def without(values: Any, replaced: Any) -> Any:
    """Return the values without those that a later document replaces. The given values stay unchanged."""
    if replaced is True:
        return {}
    if not replaced or not isinstance(values, dict):
        return values
    return {name: without(value, replaced.get(name)) for name, value in values.items() if replaced.get(name) is not True}


def within(replaced: Any, *path: str) -> Any:
    """Return the part of `replaced` at a path."""
    for name in path:
        replaced = replaced if replaced is True else replaced.get(name, {})
    return replaced


class _Reader:
    def __init__(self, variables: Mapping[str, str]) -> None:
        self.replaced: Json = {}
        self._variables = variables
        self._in_sources: dict[tuple[Any, ...], list[tuple[Message, Place]]] = {}
        """The unset variables of each `source` that looks like the name of a volume, by the path of its mount."""

    def value(self, node: YamlNode, place: Place, path: tuple[str, ...]) -> Any:
        if node.tag in ("!reset", "!override") and path:
            level = self.replaced
            for name in path[:-1]:
                level = {} if level.get(name) is True else level.setdefault(name, {})
            level[path[-1]] = True
        if node.tag == "!reset":
            return _RESET
        if node.kind == "scalar":
            return self._scalar(node, place)
        if node.kind == "mapping":
            mapping = self._mapping(node, place, path)
            for message, source in self._in_sources.pop(place.path, ()):
                if mapping.get("type") == "bind":
                    place.tally.doubt(message, source)
            return mapping
        found = [self.value(child, place.entry(index), (*path, str(index))) for index, child in enumerate(node.children)]
        return [entry for entry in found if entry is not _RESET]

    def _scalar(self, node: YamlNode, place: Place) -> Any:
        try:
            written = base64.b64decode(node.text).decode() if node.tag == _YAML + "binary" else node.text
        except ValueError:
            raise place.error("the value of !!binary is not a text in Base64. Write the text without !!binary.") from None
        place.tally.count(place, written.count("$"), len(written))
        unset: list[str] = []
        try:
            value = substitute(written, self._variables, unset.append, place.tally.absent)
        except ValueError as error:
            raise place.error(str(error)) from None
        if unset and not self._is_reference(written, unset, place):
            for name in dict.fromkeys(unset):
                place.tally.doubt(self._unset(name, written, place), place)
        elif unset and place.path[-1] == "source":
            self._in_sources[place.path[:-1]] = [(self._unset(name, written, place), place) for name in dict.fromkeys(unset)]
        place.tally.count(place, characters=max(len(value) - len(written), 0))
        if "$" in written or node.tag not in _RESOLVED or (node.quoted and not node.tag.startswith(_YAML)):
            return value
        return None if value in NULLS else Plain(value)

    def _is_reference(self, written: str, unset: list[str], place: Place) -> bool:
        """Return whether the variables are only in the name of an object that the file must define, as in `${PREFIX}db:/data`."""
        path = place.path[:-1] if place.path[-1:] == ("source",) else place.path
        if len(path) != 4 or path[2] not in _REFERENCES or not isinstance(path[3], int):
            return False
        marked = ChainMap[str, Any](dict.fromkeys(unset, "\0"), self._variables)  # type: ignore[arg-type]
        return bool(_REFERENCE.fullmatch(substitute(written, marked, lambda _name: None)))

    def _unset(self, name: str, written: str, place: Place) -> Message:
        """Return the message about a variable without a value. It has no name that can be the rest of a password."""
        value = self._variables.get(name)
        if isinstance(value, Incomplete):
            return value.cause
        lost = "a $ before a name that is not set, so the value would lose that part. To keep the dollar sign,"
        variable = "For a variable of Compose, write ${NAME}."
        if place.file.endswith(SUFFIX) and name in place.tally.inserted_names:
            raise place.error(f"the template inserts a text with {lost} add the filter `| replace('$', '$$')`. {variable}")
        if place.file in place.tally.encrypted and name in bare_names(written):
            return place.message(f"the text has {lost} write $$. {variable}")
        return Message("", place.file, variable=name)

    def _mapping(self, node: YamlNode, place: Place, path: tuple[str, ...]) -> Json:
        own: Json = {}
        inherited: Json = {}
        for key, child in node.items():
            if key.kind != "scalar":
                fix = "Put a value with braces in quotes."
                raise place.at(key.line).error(f"line {key.line} has a list or a mapping as the name of an option. {fix}")
            if len(key.text) > MAX_NAME:
                raise place.at(key.line).error(f"line {key.line} has a name with more than {MAX_NAME} characters. Use a shorter name.")
            place.tally.count(place, characters=len(key.text))
            if key.text == "<<":
                for merged in self._merged(child, place, path):
                    inherited.update({name: value for name, value in merged.items() if name not in inherited})
            elif key.text in own:
                raise place.option(key.text).error(f"the option is set again in line {key.line}. Remove one of them.")
            else:
                own[key.text] = self.value(child, place.option(key.text), (*path, key.text))
        values = {**inherited, **own}
        return {name: value for name, value in values.items() if value is not _RESET}

    def _merged(self, node: YamlNode, place: Place, path: tuple[str, ...]) -> Iterator[Json]:
        """Yield the mappings of a merge key (`<<: *name` or `<<: [*first, *second]`)."""
        for child in node.children if node.kind == "sequence" else [node]:
            if child.kind != "mapping" or child.tag == "!reset":
                raise place.option("<<").error("only a mapping can be merged. Use an alias of a mapping.")
            yield self.value(child, place, path)
