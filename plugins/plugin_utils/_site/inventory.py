# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Checks the variables of the inventory against the options of the modules: unknown names, missing values and wrong types."""

from __future__ import annotations

import difflib
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from ...module_utils._core.private import hide_at

PREFIX = "swarm_"
SIMILAR = 0.75
"""How similar an unknown variable must be to a known one to count as misspelled. Users can have variables of their own with this prefix."""
MAX_EXTRA = 2
"""A misspelled name is at most this much longer or shorter. `swarm_networks_of_team_a` is a variable of the user."""
JSON_TYPES = {"bool": "boolean", "int": "integer", "float": "number", "list": "array", "dict": "object"}
BOOLEANS = frozenset(("yes", "no", "on", "off", "true", "false", "y", "n", "t", "f", "1", "0", "1.0", "0.0"))
"""What Ansible converts to a boolean (ansible.module_utils.parsing.convert_bool)."""
TEMPLATE = r"\{\{"
"""The pattern of a value that Ansible evaluates, for editors."""
VALID = {"int": "a whole number", "float": "a number", "bool": "true or false"}
Spec = Mapping[str, Any]
"""One option, as in the argument spec of a module."""
Place = tuple[Any, ...]
"""The path to a value: ("swarm_networks", 0, "mtu")."""


@dataclass(frozen=True)
class Mistake:
    """A value in the inventory that is not valid. `place` is where it is."""

    place: Place
    text: str

    def __str__(self) -> str:
        return f"{_name(self.place)}: {self.text}"


def unknown_variables(names: Iterable[str], known: Sequence[str]) -> Iterator[Mistake]:
    """Variables whose names look like misspelled ones of this collection."""
    for name in names:
        if name.startswith(PREFIX) and name not in known:
            similar = difflib.get_close_matches(name, known, 1, SIMILAR)
            if similar and abs(len(name) - len(similar[0])) <= MAX_EXTRA:
                yield Mistake((name,), f"unknown variable. Did you mean {similar[0]}?")


def check_value(spec: Spec, value: Any, place: Place) -> Iterator[Mistake]:
    """The mistakes in one value and in everything below it. Text that Ansible can convert to the type is valid."""
    kind = spec.get("type", "str")
    if value is None:
        if len(place) == 1 and kind in ("list", "dict"):
            yield Mistake(place, f"this variable is empty. Remove it, or set it to {'[]' if kind == 'list' else '{}'}.")
    elif kind == "list":
        yield from _check_list(spec, value, place)
    elif kind == "dict":
        if isinstance(value, Mapping):
            yield from _check_options(spec["options"], value, place) if spec.get("options") else ()
        elif not _is_pairs(value, place):
            yield Mistake(place, f"must be a mapping of options, not {_kind(value)}.")
    elif isinstance(value, (list, tuple, Mapping)):
        # Ansible converts the value of an option of the type json to text
        if kind not in ("json", "raw"):
            yield Mistake(place, f"must be a single value, not {_kind(value)}.")
    elif spec.get("choices") and str(value) not in map(str, spec["choices"]):
        yield Mistake(place, f"{hide_at(_name(place), value)!r} is not valid. Use one of {', '.join(map(str, spec['choices']))}.")
    elif not _converts(kind, value):
        yield Mistake(place, f"{hide_at(_name(place), value)!r} is not valid. Use {VALID[kind]}.")


def without(value: Any, places: Collection[Place], place: Place) -> Any:
    """The value at `place` without what is at these places."""
    if isinstance(value, Mapping):
        return {name: without(each, places, (*place, name)) for name, each in value.items() if (*place, name) not in places}
    if isinstance(value, (list, tuple)):
        return [without(each, places, (*place, index)) for index, each in enumerate(value) if (*place, index) not in places]
    return value


def _name(place: Place) -> str:
    """The place as users write it: "swarm_networks[0].mtu"."""
    return "".join(f"[{part}]" if isinstance(part, int) else f".{part}" for part in place).lstrip(".")


def _check_list(spec: Spec, value: Any, place: Place) -> Iterator[Mistake]:
    elements = {"type": spec.get("elements", "raw"), "options": spec.get("options"), "choices": spec.get("choices")}
    if isinstance(value, (list, tuple)):
        for index, entry in enumerate(value):
            if entry is None:
                yield Mistake((*place, index), "this entry is empty.")
            yield from check_value(elements, entry, (*place, index))
    elif isinstance(value, Mapping) or elements["type"] == "dict" or len(place) == 1:
        yield Mistake(place, f"must be a list, not {_kind(value)}.")


def _check_options(options: Mapping[str, Spec], value: Mapping[str, Any], place: Place) -> Iterator[Mistake]:
    for name, spec in options.items():
        if spec.get("required") and value.get(name) is None:
            yield Mistake(place, f"the option {name} is missing.")
    for name, each in value.items():
        if name in options:
            yield from check_value(options[name], each, (*place, name))
            continue
        similar = difflib.get_close_matches(str(name), options, 1)
        hint = f"Did you mean {similar[0]}?" if similar else f"Use one of {', '.join(sorted(options))}."
        yield Mistake((*place, name), f"unknown option. {hint}")


def _is_pairs(value: Any, place: Place) -> bool:
    """Whether Ansible can convert a text to a mapping ("a=1 b=2", or JSON). It does so only for options of modules."""
    return isinstance(value, str) and len(place) > 1 and ("=" in value or value.startswith("{"))


def _converts(kind: str, value: Any) -> bool:
    """Whether Ansible can convert a single value to the type."""
    if kind == "bool":
        return str(value).lower() in BOOLEANS
    if kind not in ("int", "float"):
        return True
    try:
        number = float(value)
    except ValueError:
        return False
    return kind == "float" or number.is_integer()


def _kind(value: Any) -> str:
    """What a value is. The value itself can be a secret."""
    if isinstance(value, (list, tuple)):
        return "a list"
    return "a mapping" if isinstance(value, Mapping) else "a single value"


def json_schema(spec: Spec) -> dict[str, Any]:
    """The JSON Schema (draft 7) of one option. A value can also be a Jinja template."""
    kind = spec.get("type", "str")
    if kind in ("raw", "json"):
        return {}
    schema: dict[str, Any] = {"type": JSON_TYPES.get(kind, ["string", "number", "boolean"])}
    if spec.get("choices"):
        schema = {"enum": list(spec["choices"])}
    elif kind not in JSON_TYPES:
        return schema
    if kind == "list":
        schema = {"type": "array", "items": json_schema({**spec, "type": spec.get("elements", "raw")})}
    if kind == "dict" and spec.get("options"):
        options = {name: option for name, option in spec["options"].items() if not name.startswith("_")}
        schema |= {"properties": {name: json_schema(option) for name, option in options.items()}, "additionalProperties": False}
        required = [name for name, option in options.items() if option.get("required")]
        schema |= {"required": required} if required else {}
    return {"anyOf": [schema, {"type": "string", "pattern": TEMPLATE}]}
