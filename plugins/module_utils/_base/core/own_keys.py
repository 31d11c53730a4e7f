# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Our keys in a dictionary to which others write, too: daemon.json, and the labels of a node. Only these go with their lines."""

from __future__ import annotations

import hashlib
import json
from collections.abc import Mapping
from typing import Any, NamedTuple

Settings = Mapping[str, Any]
Record = Mapping[str, Any]
"""The shape of the settings, with a digest in place of each value, since values can be credentials."""
FOLDER = "io.meshwork.swarm.folder"
"""The name in a record that has the `folder` of its keys. Those from beside the inventory have none."""


class Place(NamedTuple):
    """Where a run has its keys from. Ansible gives the group_vars and host_vars beside a playbook only to the playbooks in that folder."""

    folder: str = ""
    """The folder of a playbook whose variables give the keys. Empty if they are from beside the inventory."""
    read: str = ""
    """The folder of a playbook whose variables the run has, even if the last line with keys is gone there."""

    def sees_lines_of(self, record: Record) -> bool:
        """Return whether the run would have the lines of the recorded keys, so that a missing one was deleted."""
        return folder_of(record) in (self.folder, self.read or self.folder)


BESIDE_INVENTORY = Place()


def folder_of(record: Record) -> str:
    """Return the `folder` of the run that has set the keys."""
    return str(record.get(FOLDER, ""))


def with_folder(record: Record, folder: str) -> Record:
    """Return a record that names the folder of its keys."""
    return {**record, FOLDER: folder} if record and folder else record


def record_of(settings: Settings) -> dict[str, Any]:
    """Return the record of the keys that have a value."""
    given = {name: value for name, value in settings.items() if value is not None}
    record = {name: record_of(value) if isinstance(value, Mapping) else _digest(value) for name, value in given.items()}
    return {name: value for name, value in record.items() if value}


def _digest(value: Any) -> str:
    return hashlib.sha256(json.dumps(value, sort_keys=True).encode()).hexdigest()[:8]


def own_settings(current: Settings, record: Record) -> dict[str, Any]:
    """Return the current settings that still have their recorded value. A key that another program has changed since is its key."""
    own: dict[str, Any] = {}
    for name, value in current.items():
        recorded = record.get(name)
        if isinstance(value, Mapping) and isinstance(recorded, Mapping):
            if nested := own_settings(value, recorded):
                own[name] = nested
        elif recorded == _digest(value):
            own[name] = value
    return own


def with_removals(requested: Settings, own: Settings, current: Settings) -> dict[str, Any]:
    """Return the requested settings, with None for each of our `own` whose line is gone."""
    result = dict(requested)
    for name, value in own.items():
        if name not in requested and value == current[name]:
            result[name] = None
        elif isinstance(value, Mapping) and isinstance(requested.get(name, {}), Mapping):
            result[name] = with_removals(requested.get(name, {}), value, current[name])
    return result


def left_keys(requested: Settings, own: Settings) -> list[str]:
    """Return the names of our `own` keys that have no line, with a dot after each parent."""
    names = []
    for name, value in own.items():
        if name not in requested:
            names.append(name)
        elif isinstance(value, Mapping) and isinstance(requested[name], Mapping):
            names += [f"{name}.{inner}" for inner in left_keys(requested[name], value)]
    return names
