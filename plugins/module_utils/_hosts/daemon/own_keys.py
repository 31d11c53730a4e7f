# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The keys of daemon.json that the inventory has set. Others write to this file, too, so only these go with their lines."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple

from ..._base.core.formats import read_json, write_json
from ..._base.core.own_keys import BESIDE_INVENTORY, Place, Record, left_keys, next_record, own_settings, record_of, with_removals
from .config_file import Settings
from .model import flag_keys, merge

RECORD_FILE = "/var/lib/meshwork-swarm/daemon-keys.json"
LOG_LIMIT = {"max-size": "20m", "max-file": "5"}
"""As in the log driver `local`. The default driver has no limit of its own."""


def read_record(text: str | None, part: str = "keys") -> Record:
    """Return the `keys` or the `previous` ones in the file. A damaged one names no key. Raises SwarmError for a newer format."""
    try:
        keys = read_json("daemon-keys", text or "{}", RECORD_FILE).get(part)
    except ValueError:
        return {}
    return keys if isinstance(keys, dict) else {}


def record_text(record: Record, previous: Record) -> str:
    """Return the content of the file. A rollback of the settings needs the `previous` record."""
    return write_json("daemon-keys", {"keys": record, "previous": previous}) + "\n"


def log_limit(requested: Settings, own: Settings, current: Settings, arguments: Sequence[str], is_new: bool) -> Settings:
    """Return the settings that limit the logs, unless the user or another program has chosen otherwise.

    Only a host that `is_new` to us gets them. It keeps them while they are ours, and loses them with a driver that would refuse them.
    """
    after = merge(current, with_removals(requested, own, current))
    options, given = after.get("log-opts", {}), requested.get("log-opts", {})
    if after.get("log-driver", "json-file") != "json-file" or {"log-driver", "log-opts"} & flag_keys(arguments).keys():
        return {}
    if not (isinstance(options, Mapping) and isinstance(given, Mapping)) or given.get("max-size", "") is None:
        return {}
    names = LOG_LIMIT if is_new and "max-size" not in options else own.get("log-opts", {})
    limit = {name: value for name, value in LOG_LIMIT.items() if name in names and name not in {**options, **given}}
    return {"log-opts": limit} if limit else {}


def overlaid(first: Settings, second: Settings) -> dict[str, Any]:
    """Return both requests as one, in which the second wins. Unlike `merge`, it keeps None."""
    result = {**first, **second}
    for name, value in second.items():
        if isinstance(value, Mapping) and isinstance(first.get(name), Mapping):
            result[name] = overlaid(first[name], value)
    return result


class RoleSettings(NamedTuple):
    """What the role requests, the part of it that is the limit of the logs, and the record of our keys in it.

    `left` names those of them that stay without a line. `left_by` has the folders of those that stay because another place has set them.
    """

    settings: Settings
    limit: Settings
    record: Record
    left: Sequence[str]
    left_by: Mapping[str, str]


def role_settings(
    given: Settings,
    current: Settings,
    record: Record,
    arguments: Sequence[str],
    *,
    listed: Record | None,
    is_new: bool,
    place: Place = BESIDE_INVENTORY,
) -> RoleSettings:
    """Return what the role requests for the settings that it was `given`. `listed` is the record of those that the inventory has.

    Without it, the settings are only merged: no key goes, and none becomes ours. With it, the keys of the `place` go.
    """
    own = own_settings(current, record)
    staying = _staying(own, given, current)
    # a limit that gives way to another driver is no longer a key of the place that has recorded it
    record = next_record(staying, record, {}, place)
    if listed is not None:
        staying = without_log_limit(own_settings(current, record, without=place), current)
    requested = overlaid(staying, given)
    limit = log_limit(requested, own, current, arguments, is_new)
    settings = with_removals(overlaid(limit, requested), own, current)
    ours = next_record(settings, record, overlaid(record_of(limit), listed or {}), place)
    left = left_keys(given, without_log_limit(staying, current), record)
    return RoleSettings(settings, limit, ours, list(left), {} if listed is None else left)


def _staying(own: Settings, given: Settings, current: Settings) -> Settings:
    """Return our settings without the limit of the logs if the default driver gives way to another one, which can refuse it."""
    return own if given.get("log-driver") in (None, "json-file") else without_log_limit(own, current)


def without_log_limit(own: Settings, current: Settings) -> Settings:
    """Return those of our settings that the inventory has set."""
    if current.get("log-driver", "json-file") != "json-file" or not isinstance(own.get("log-opts"), Mapping):
        return own
    options = {name: value for name, value in own["log-opts"].items() if LOG_LIMIT.get(name) != value}
    others = {name: value for name, value in own.items() if name != "log-opts"}
    return {**others, "log-opts": options} if options else others
