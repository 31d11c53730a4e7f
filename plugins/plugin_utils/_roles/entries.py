# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Selects from the entries of a list of the inventory."""

from collections.abc import Iterable, Mapping
from typing import Any

from ...module_utils._base.core.table import Json


def present(entries: Iterable[Json]) -> list[Json]:
    """Return the entries of a list that are to exist."""
    return [entry for entry in entries if entry.get("state") != "absent"]


def absent(entries: Iterable[Json]) -> list[Json]:
    """Return the entries of a list that are to be removed."""
    return [entry for entry in entries if entry.get("state") == "absent"]


def names(entries: Iterable[Mapping[str, Any]]) -> list[str]:
    """Return the names of the entries of a list."""
    return [str(entry["name"]) for entry in entries]
