# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds the keys of a YAML text that become no variable, and the entries of their lists."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from .file_kinds import pairs, yaml_root

Lines = dict[str, int]
"""The line of each key."""


def repeated_keys(text: str) -> Iterator[tuple[Lines, int]]:
    """Yield each key that a later one replaces, with the keys below it, and the line of the later one."""
    for mapping in _mappings(yaml_root(text)):
        last = {key.value: key for key, _value in pairs(mapping)}
        for key, value in pairs(mapping):
            if last[key.value] is not key and key.value != "<<":
                yield {key.value: _line(key), **_keys_below(value)}, _line(last[key.value])


def keys_below_vars(text: str, at_any_depth: bool) -> Lines:
    """Return the keys of a section `vars`, which only a group in an inventory file can have."""
    root = yaml_root(text) if "vars" in text else None
    lines = {}
    for mapping in _mappings(root) if at_any_depth else [root]:
        for section in _values(mapping, "vars"):
            lines.update({key.value: _line(key) for key, _value in pairs(section)})
    return lines


def listed_entries(text: str, name: str) -> Iterator[dict[str, str]]:
    """Yield the plain options of the entries of each list with this name. No template is evaluated."""
    lists = [node for mapping in _mappings(yaml_root(text)) for node in _values(mapping, name) if node.id == "sequence"]
    for node in lists:
        for entry in node.value:
            yield {key.value: value.value for key, value in pairs(entry) if value.id == "scalar"}


def hides_entries(text: str, name: str) -> bool:
    """Return whether a variable can have entries that `listed_entries` does not find: the text is no YAML, or they are in a mapping."""
    root = yaml_root(text)
    values = [node for mapping in _mappings(root) for node in _values(mapping, name)]
    return root is None or any(pairs(entry) for node in values for _key, entry in pairs(node))


def _values(mapping: Any, name: str) -> list[Any]:
    return [value for key, value in pairs(mapping) if key.value == name]


def _keys_below(node: Any) -> Lines:
    return {key.value: _line(key) for mapping in _mappings(node) for key, _value in pairs(mapping)}


def _line(key: Any) -> int:
    return int(key.start_mark.line) + 1


def _mappings(root: Any) -> Iterator[Any]:
    """Yield each mapping outside of lists once, since aliases can repeat one billions of times."""
    seen = set()
    waiting = [root]
    while waiting:
        node = waiting.pop()
        if id(node) not in seen and pairs(node):
            seen.add(id(node))
            yield node
            waiting += [value for _key, value in pairs(node)]
