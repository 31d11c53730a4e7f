# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What versions 1.4 and 1.5 stored about restores, in place of one history for each service."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Any

OPEN_SWITCH = ".switch.json"
"""The end of the name of the file with the open switch of a service. Its content is an entry of today's history."""
LAST_SWITCH = "switch.json"
"""The file with the last switch of a backup, in the folder of this backup."""


def entries_of_backup(document: Mapping[str, Any], next_stamp: Callable[[float, str], str]) -> list[dict[str, Any]]:
    """Return the last switch of a backup as entries of a history. `is_followed` marked a later restore that replaced no data."""
    entries = [{**document, "outcome": "kept"}] if document.get("stamp") else []
    if document.get("is_followed"):
        switch = document.get("switch") or {}
        cause = {**(switch.get("cause") or {}), "purpose": "restore", "replaced": ""}
        time = document.get("time", 0)
        stamp = next_stamp(time, document.get("stamp", ""))
        entries.append({"stamp": stamp, "switch": {**switch, "cause": cause}, "time": time, "outcome": "void"})
    return entries
