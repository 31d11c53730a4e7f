# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A module returns placeholders for credentials. In its options, each keeps the current value."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from types import SimpleNamespace
from typing import Any

from .errors import InvalidEntry, at, entry_at, place_of
from .private import CHANGED, HIDDEN, entry_name, hide, mask
from .sensitive import LISTS, texts_in
from .table import Document, Json
from .work import Reconciliation

SINGLES = ("ingress", "gwbridge", "cluster")
"""The results of the modules that manage one object."""
LISTED = ("services", "containers", "networks", "volumes", "secrets", "configs", "attachments", "nodes")
"""The lists that a module takes and returns."""
OPTIONS = (*LISTED, "driver_opts", "labels", "external_cas")
KEYS = ("name", "path", "container", "network")
CONTENTS = ("content", "content_base64")
"""No module returns them."""


def with_current_values(params: Json, build: Callable[[Any], Reconciliation[Any]]) -> Json:
    """Return the options of a module with the current value in place of each placeholder. Raises SwarmError."""
    given = {name: params[name] for name in OPTIONS if _has_placeholder(params.get(name))}
    if not given:
        return params
    valid = {name: _for_reading(name, value) for name, value in given.items()}
    work = build(SimpleNamespace(params={**params, **valid}, check_mode=True))
    results = work.results(work.read())
    current = next((results[name] for name in SINGLES if name in results), results)
    return {**params, **{name: _filled(value, current.get(name), name) for name, value in given.items()}}


def _has_placeholder(value: Any) -> bool:
    return any(_is_placeholder(text) for text in texts_in(value, CONTENTS))


def _is_placeholder(text: str) -> bool:
    return text in (HIDDEN, CHANGED) or "//***@" in text or text.startswith("***@")


def _for_reading(name: str, value: Any) -> Any:
    """Return an option without its placeholders, which are not valid for an image or a path."""
    if name not in LISTED:
        return type(value)()
    entries = []
    for entry in value:
        unset = [option for option in entry if _has_placeholder({option: entry[option]})]
        entries.append({**entry, **dict.fromkeys(unset)})
    return entries


def _filled(value: Any, current: Any, place: str) -> Any:
    if not _has_placeholder(value):
        return value
    if isinstance(value, Mapping):
        return _filled_options(value, current if isinstance(current, Mapping) else {}, place)
    if isinstance(value, LISTS):
        return _filled_entries(value, current if isinstance(current, LISTS) else (), place)
    if not isinstance(current, str) or value not in (HIDDEN, CHANGED, hide(current), mask(current)):
        raise InvalidEntry(place, "this placeholder keeps the current value, but there is no such value. Set the real one.")
    return current


def _filled_options(options: Document, current: Document, place: str) -> Json:
    found = dict(options)
    if found.pop(HIDDEN, None):
        # this key stands for all current entries
        return {**current, **found}
    for name, value in options.items():
        if name in current and current[name] is None and value == HIDDEN:
            # a variable without a value
            found[name] = None
        elif name not in CONTENTS:
            found[name] = _filled(value, current.get(name), at(place, str(name)))
    return found


def _filled_entries(entries: Sequence[Any], current: Sequence[Any], place: str) -> list[Any]:
    by_key = {_key(entry, index): entry for index, entry in enumerate(current)}
    where = at if place_of(place) else entry_at
    return [_filled(entry, by_key.get(_key(entry, index)), where(place, index)) for index, entry in enumerate(entries)]


def _key(entry: Any, index: int) -> Any:
    """Return what identifies an entry. A word of a command has only its position."""
    if not isinstance(entry, Mapping):
        return index
    if entry.get("id"):
        return entry["id"]
    return tuple(entry[key] for key in KEYS if entry.get(key)) or entry_name(entry) or index
