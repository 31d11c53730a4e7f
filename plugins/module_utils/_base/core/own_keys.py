# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Our keys in a dictionary to which others write, too: daemon.json, and the labels of a node. Only these go with their lines."""

from __future__ import annotations

import hashlib
import json
from collections.abc import Collection, Mapping
from typing import Any, NamedTuple

Settings = Mapping[str, Any]
Record = Mapping[str, Any]
"""The shape of the settings, with a digest in place of each value, since values can be credentials.

If the folder of a playbook has set a value, its digest is in a list, followed by the `folder` of each place that has set it.
"""


class Place(NamedTuple):
    """Where a run has its keys from. Ansible gives the group_vars and host_vars beside a playbook only to the playbooks in that folder.

    A run removes a missing key only if one of these two has set it.
    """

    folder: str = ""
    """The folder of a playbook whose variables give the keys. Empty if they are from beside the inventory."""
    read: str = ""
    """The folder of a playbook whose variables the run has, even if the last line with keys is gone there. Otherwise the `folder`."""


BESIDE_INVENTORY = Place()


def record_of(settings: Settings) -> dict[str, Any]:
    """Return the record of the keys that have a value."""
    given = {name: value for name, value in settings.items() if value is not None}
    record = {name: record_of(value) if isinstance(value, Mapping) else _digest(value) for name, value in given.items()}
    return {name: value for name, value in record.items() if value}


def _digest(value: Any) -> str:
    return hashlib.sha256(json.dumps(value, sort_keys=True).encode()).hexdigest()[:8]


def _folders(recorded: Any, value: Any) -> list[str]:
    """Return the folders of the places that have set a key to this value."""
    entry = recorded if isinstance(recorded, list) else [recorded, ""]
    return [str(folder) for folder in entry[1:]] if entry[:1] == [_digest(value)] else []


def _nested(record: Record, name: str) -> Record:
    return record[name] if isinstance(record.get(name), Mapping) else {}


def own_settings(current: Settings, record: Record, without: Collection[str] = ()) -> dict[str, Any]:
    """Return the current settings that still have their recorded value, `without` those that one of these folders has set.

    A key that another program has changed since is its key.
    """
    own: dict[str, Any] = {}
    for name, value in current.items():
        if isinstance(value, Mapping):
            if nested := own_settings(value, _nested(record, name), without):
                own[name] = nested
        elif (folders := _folders(record.get(name), value)) and set(folders).isdisjoint(without):
            own[name] = value
    return own


def next_record(settings: Settings, record: Record, listed: Record, place: Place) -> dict[str, Any]:
    """Return the record of the `settings` after a run. `listed` is the record of those that its `place` has."""
    result: dict[str, Any] = {}
    for name, value in settings.items():
        if isinstance(value, Mapping):
            if nested := next_record(value, _nested(record, name), _nested(listed, name), place):
                result[name] = nested
            continue
        folders = set(_folders(record.get(name), value))
        if listed.get(name) == _digest(value):
            folders = folders.difference(place) | {place.folder}
        if folders:
            result[name] = [_digest(value), *sorted(folders)] if any(folders) else _digest(value)
    return result


def with_removals(requested: Settings, own: Settings, current: Settings) -> dict[str, Any]:
    """Return the requested settings, with None for each of our `own` whose line is gone."""
    result = dict(requested)
    for name, value in own.items():
        if name not in requested and value == current[name]:
            result[name] = None
        elif isinstance(value, Mapping) and isinstance(requested.get(name, {}), Mapping):
            result[name] = with_removals(requested.get(name, {}), value, current[name])
    return result


def left_keys(requested: Settings, own: Settings, record: Record | None = None) -> dict[str, str]:
    """Return our `own` keys that have no line, with a dot after each parent. Each has a folder that has set it, if the `record` has one."""
    left, record = {}, record or {}
    for name, value in own.items():
        if isinstance(value, Mapping) and isinstance(requested.get(name, {}), Mapping):
            nested = left_keys(requested.get(name, {}), value, _nested(record, name))
            left.update({f"{name}.{inner}": folder for inner, folder in nested.items()})
        elif name not in requested:
            left[name] = min(_folders(record.get(name), value), default="")
    return left
