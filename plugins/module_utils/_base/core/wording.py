# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Values and their changes as text for people. Callers hide credentials first."""

from __future__ import annotations

import shlex
from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from .image_name import ImageName
from .private import CHANGED, HIDDEN

COMMANDS = frozenset(("command", "args", "entrypoint", "test"))
"""Options whose list is one command line."""
NAMES = ("name", "target", "url", "subnet")
"""The options that name an entry of a list, such as a network or a mount."""
LISTS = (list, tuple)
SHOWN_CHARACTERS = 100
SHOWN_NAMES = 3


def as_yaml(value: Any, inner: bool = False) -> str:
    """Format an invalid value as one line of YAML, since its type can be the mistake."""
    if isinstance(value, Mapping):
        return "{" + ", ".join(f"{as_yaml(name, True)}: {as_yaml(item, True)}" for name, item in value.items()) + "}"
    if isinstance(value, LISTS):
        return "[" + ", ".join(as_yaml(item, True) for item in value) + "]"
    if value is None:
        return "null"
    return _word(value) if inner else value_text(value)


def value_text(value: Any, option: str = "") -> str:
    """Format a value for a sentence: "'nginx:1.27'", "true", "team=blue tier=1", "10.0.1.0/24 (gateway=10.0.1.1)"."""
    if isinstance(value, str):
        return repr(str(value))
    if isinstance(value, (Mapping, *LISTS)) and not value:
        return "empty"
    if isinstance(value, LISTS) and option.rpartition(".")[2] in COMMANDS:
        return f"`{_word(shlex.join(map(str, value)), spaces=True)}`"
    if isinstance(value, LISTS):
        return " and ".join(map(_entry_text, value))
    return " ".join(_pairs(value)) if isinstance(value, Mapping) else _word(value)


def quoted(text: str) -> str:
    """Format the user's text for a message. Its beginning is enough to find it."""
    return repr(text[:SHOWN_CHARACTERS] + "..." if len(text) > SHOWN_CHARACTERS else str(text))


def _word(value: Any, spaces: bool = False) -> str:
    """Format a part of a value, in quotes only if its end would be unclear."""
    if value is None or isinstance(value, bool):
        return "unset" if value is None else str(value).lower()
    text = str(value)
    return text if text.isprintable() and text and (spaces or " " not in text) else repr(text)


def _pairs(value: Mapping[str, Any], prefix: str = "") -> Iterator[str]:
    for name, item in value.items():
        if isinstance(item, Mapping):
            yield from _pairs(item, f"{prefix}{name}.")
        elif item or not isinstance(item, LISTS):
            yield f"{_word(prefix + str(name))}=" + (",".join(map(_entry_text, item)) if isinstance(item, LISTS) else _word(item))


def _entry_text(entry: Any) -> str:
    if not isinstance(entry, Mapping):
        return ",".join(map(_entry_text, entry)) if isinstance(entry, LISTS) else _word(entry)
    key = _key(entry)
    others = " ".join(_pairs({name: item for name, item in entry.items() if name != key}))
    if not key:
        return others
    name = _word(entry[key])
    return f"{name} ({others})" if others else name


def _key(entry: Any) -> str:
    return next((name for name in NAMES if entry.get(name)), "") if isinstance(entry, Mapping) else ""


def describe_change(option: str, before: Any, after: Any) -> str:
    """Describe a change: "replicas from 1 to 2". Of a mapping or a list only what differs: "labels (team added, tier removed)"."""
    if _is_hidden(option, before) or _is_hidden(option, after):
        return f"{option} changed {HIDDEN}"
    # a digest matters only if the tag is the same
    if option == "image" and before and after:
        old, new = ImageName.parse(str(before)), ImageName.parse(str(after))
        if old.tag != new.tag:
            before, after = old.name, new.name
    parts: Sequence[str] = ()
    if isinstance(before or after, Mapping):
        parts = [*_mapping_changes(before or {}, after or {})]
    elif isinstance(before or after, LISTS) and option.rpartition(".")[2] not in COMMANDS:
        parts = [*_list_changes(before or (), after or ())]
    return f"{option} ({', '.join(parts)})" if parts else f"{option} from {value_text(before, option)} to {value_text(after, option)}"


def _is_hidden(option: str, value: Any) -> bool:
    if isinstance(value, LISTS) and option.rpartition(".")[2] in COMMANDS:
        return HIDDEN in value or CHANGED in value
    return value in (HIDDEN, CHANGED)


def _mapping_changes(before: Mapping[str, Any], after: Mapping[str, Any]) -> Iterator[str]:
    for name in sorted({*before, *after}, key=str):
        if name not in before or name not in after:
            yield f"{_word(name)} {'added' if name in after else 'removed'}"
        elif before[name] != after[name]:
            yield f"{_word(name)} changed" if after[name] == CHANGED else describe_change(_word(name), before[name], after[name])


def _list_changes(before: Sequence[Any], after: Sequence[Any]) -> Iterator[str]:
    """Yield the changes, except of the order."""
    old, new = _by_name(before), _by_name(after)
    yield from (f"{name} removed" for name in old if name not in new)
    for name, entry in new.items():
        if name not in old:
            yield f"{_entry_text(entry)} added"
        elif entry != old[name] and isinstance(entry, Mapping):
            options = [option for option in {**old[name], **entry} if old[name].get(option) != entry.get(option)]
            yield f"{name}: " + " and ".join(describe_change(option, old[name].get(option), entry.get(option)) for option in options)


def _by_name(entries: Sequence[Any]) -> dict[str, Any]:
    named = {_word(entry[_key(entry)]) if _key(entry) else _entry_text(entry): entry for entry in entries}
    return named if len(named) == len(entries) else {_entry_text(entry): entry for entry in entries}


def list_names(names: Sequence[str], most: int = SHOWN_NAMES) -> str:
    """Return the first names, and the number of the others: "a, b, c and 2 more"."""
    shown = ", ".join(names[:most])
    if len(names) > most:
        return f"{shown} and {len(names) - most} more"
    return shown
