# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the user has typed, and where.

Ansible reads YAML 1.1, in which 1.10 is the number 1.1, NO is false and 22:22 is 1342. The origin of such a value leads back to its text.
A text counts only if it gives the same value again, since a filter can keep the origin of a value that it has changed.
"""

import ast
import json
import os
import re
from collections.abc import Mapping, Sequence
from contextlib import suppress
from functools import cached_property, lru_cache
from pathlib import Path
from typing import Any

import yaml
from ansible import context
from ansible.errors import AnsibleError

from .._runtime.ansible_internals import decrypted, extra_variables, origin

BOOLEANS = yaml.SafeLoader.bool_values
WORDS = ("yes", "no", "on", "off")
"""Booleans of YAML 1.1 that can be meant as text."""
NULLS = ("", "~", "null")
_NUMBER = re.compile(r"(?<![\w.])[-+]?\.?\d(?:[\w.]|(?<=[eE])[-+])*")
_END = frozenset(("", " ", "\t", ",", "]", "}"))
_LOADER = getattr(yaml, "CBaseLoader", yaml.BaseLoader)


def where(raw: Any, *path: str | int) -> str:
    """Return the file and line of a value, or of the nearest value around it: "group_vars/all.yml:7". Empty if it is unknown."""
    found = origin(raw)
    if path and isinstance(raw, Mapping) and "inventory_hostname" in raw and path[0] in raw:
        variables = extra_variables() if path[0] in extra_variables() else raw
        raw = variables[str(path[0])]
        found = _definition(next(name for name in variables if name == path[0]), raw)
        path = path[1:]
    for part in path:
        try:
            inner = raw if isinstance(raw, str) else raw[part]
        except KeyError, IndexError, TypeError:
            break
        # a list or a mapping can begin below the line of its name
        name = next((key for key in raw if key == part), None) if isinstance(raw, Mapping) else None
        of_single_value = origin(inner) if isinstance(inner, (str, int, float)) else None
        found = of_single_value or origin(name) or origin(inner) or found
        raw = inner
    if found is None or not found.path:
        return ""
    return short_path(found.path) + (f":{found.line}" if found.line else "")


def _definition(name: Any, value: Any) -> Any:
    """Return the origin of the definition of a variable that counts. Its name keeps the origin of the first one, which can be another."""
    of_name, of_value = origin(name), origin(value)
    if of_value is None:
        return of_name if Sources().defines(name, value) else None
    # a list or a mapping can begin below the line of its name
    is_below = of_name and of_name.path == of_value.path and (of_name.line or 0) + 1 == of_value.line
    return of_name if is_below and isinstance(value, (list, Mapping)) else of_value


def short_path(path: str) -> str:
    """Return a path for a message: from the current folder, unless that is longer."""
    return min(os.path.relpath(path), path, key=len)


def located(place: str, message: str) -> str:
    """Return a message that begins with the result of `where`."""
    return f"{place}: {message}" if place else str(message)


class _Text:
    """A file, or the value of `-e`."""

    def __init__(self, text: str) -> None:
        self.text = text
        self.merges = "<<" in text
        self._lines = self.text.splitlines()
        self._pairs: dict[int, dict[Any, tuple[str, Any]]] = {}

    def line(self, number: int) -> str:
        """Return one line. Empty if the file has become shorter."""
        return self._lines[number - 1] if number <= len(self._lines) else ""

    @cached_property
    def nodes(self) -> dict[tuple[str, int, int], Any]:
        """Return the YAML nodes by their kind, line and column. The kind "value" is the node behind the key at this place."""
        found: dict[tuple[str, int, int], Any] = {}
        left: list[Any] = []
        with suppress(yaml.YAMLError, RecursionError):
            left = list(filter(None, [yaml.compose(self.text, _LOADER)]))
        while left:
            node = left.pop()
            place = (node.id, node.start_mark.line + 1, node.start_mark.column + 1)
            if place not in found and node.id == "mapping":
                for key, value in node.value:
                    found["value", key.start_mark.line + 1, key.start_mark.column + 1] = value
                    left += [key, value]
            elif place not in found and node.id == "sequence":
                left += node.value
            found[place] = node
        return found

    @cached_property
    def json_floats(self) -> dict[float, set[str]]:
        """Return the ways in which a JSON text writes each of its floats."""
        found: dict[float, set[str]] = {}
        with suppress(ValueError):
            json.loads(self.text, parse_float=lambda text: found.setdefault(float(text), set()).add(text))
        return found

    def pairs(self, node: Any) -> dict[Any, tuple[str, Any]]:
        """Return the typed keys and the value nodes of a mapping by their key in Python, with those that `<<` adds."""
        if id(node) not in self._pairs:
            found = self._pairs[id(node)] = {}
            for key, value in node.value:
                if key.value != "<<":
                    continue
                merged = value.value if value.id == "sequence" else [value]
                for other in reversed(merged):
                    if other.id == "mapping":
                        found.update(self.pairs(other))
            for key, value in node.value:
                if key.id == "scalar":
                    name = key.value if key.style else BOOLEANS.get(key.value.lower(), key.value)
                    found[name] = (key.value, value)
        return self._pairs[id(node)]


class Sources:
    """Finds the text of values. It reads each file once, and parses it only if a look at the line does not answer the question."""

    def __init__(self) -> None:
        self._texts: dict[str | None, list[_Text]] = {}

    def number(self, value: Any) -> str | None:
        """Return the text of a number or a date. None if it is unknown, or if a template has computed the value."""
        found = origin(value)
        if found is None:
            return None
        if self._begins(value, str(value)):
            return str(value)
        typed: set[str] = set()
        for text in self._read(found.path):
            if found.line and found.column:
                node = text.nodes.get(("scalar", found.line, found.column))
                if node and _is_same(_from_yaml(node.value), value):
                    typed.add(node.value)
            elif found.line:
                typed.update(word for word in _NUMBER.findall(text.line(found.line)) if _is_same(_from_ini(word), value))
            elif isinstance(value, float):
                typed.update(text.json_floats.get(value, ()))
        return typed.pop() if len(typed) == 1 else None

    def boolean(self, value: bool, parent: Any, key: Any) -> str | None:
        """Return the text of a boolean in a list or a mapping, or the template that made it. None if it is unknown."""
        if self._begins(key, f"{key}: {str(value).lower()}", merged=False):
            return str(value)
        if isinstance(parent, Mapping):
            nodes = [text.pairs(node).get(key, ("", None))[1] for text, node in self._nodes("mapping", parent)]
            # the filter `combine` has added this key
            nodes += [node for _text, node in self._nodes("value", key)]
        else:
            nodes = [node.value[key] for _text, node in self._nodes("sequence", parent) if len(node.value) == len(parent)]
        texts = [str(node.value) for node in nodes if node and node.id == "scalar"]
        return next((text for text in texts if BOOLEANS.get(text.lower()) is value or "{{" in text), None)

    def boolean_key(self, key: bool, parent: Any) -> str | None:
        """Return the text of a boolean that is the key of a mapping."""
        return next((text.pairs(node)[key][0] for text, node in self._nodes("mapping", parent) if key in text.pairs(node)), None)

    def defines(self, name: Any, value: Any) -> bool:
        """Return whether a boolean or a null, which has no origin, is the value at the origin of this name."""
        found = origin(name)
        if found and found.line and not found.column:
            return any(f"{name}={value}" in text.line(found.line).replace(" ", "") for text in self._read(found.path))
        typed = [node.value.lower() for _text, node in self._nodes("value", name) if node.id == "scalar"]
        return any(word in NULLS if value is None else BOOLEANS.get(word, "") is value for word in typed)

    def template(self, value: str) -> str:
        """Return the text at the origin of a string, which is the template that made it."""
        if any(self._begins(value, quote + value + quote) for quote in ("", '"', "'")):
            return value
        return next((str(node.value) for _text, node in self._nodes("scalar", value)), "")

    def _begins(self, value: Any, typed: str, merged: bool = True) -> bool:
        """Return whether a file has this text at the origin of a value. After `<<`, a key has the origin of the entry that it overrides."""
        found = origin(value)
        if found is None or not (found.path and found.line and found.column):
            return False
        start = found.column - 1
        for text in self._read(found.path):
            there = text.line(found.line)[start : start + len(typed) + 1]
            return there.startswith(typed) and there[len(typed) :] in _END and (merged or not text.merges)
        return False

    def _nodes(self, kind: str, value: Any) -> list[tuple[_Text, Any]]:
        found = origin(value)
        if found is None or not found.line or not found.column:
            return []
        place = (kind, found.line, found.column)
        return [(text, text.nodes[place]) for text in self._read(found.path) if place in text.nodes]

    def _read(self, path: str | None) -> Sequence[_Text]:
        if path not in self._texts:
            self._texts[path] = [] if path else [_Text(text) for text in context.CLIARGS.get("extra_vars") or () if text.startswith("{")]
            # a pipe gives its content only once
            if path and os.path.isfile(path):
                with suppress(OSError, AnsibleError):
                    self._texts[path] = [_file(Path(path).read_bytes())]
        return self._texts[path]


@lru_cache(maxsize=16)
def _file(content: bytes) -> _Text:
    return _Text(decrypted(content).decode("utf-8-sig", "replace"))


@lru_cache(maxsize=4096)
def _from_yaml(text: str) -> Any:
    with suppress(yaml.YAMLError, ValueError):
        return yaml.safe_load(text) if re.fullmatch(r"[\w.:+ -]+", text) else None
    return None


def _from_ini(text: str) -> Any:
    with suppress(SyntaxError, ValueError):
        return ast.literal_eval(text)
    return None


def _is_same(read: Any, value: Any) -> bool:
    # .nan is not equal to itself
    return read is not None and isinstance(value, type(read)) and str(read) == str(value)
