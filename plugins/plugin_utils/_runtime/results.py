# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The results of modules that an action plugin runs."""

from collections.abc import Mapping
from typing import Any

ADDED = ("steps", "diff", "warnings", "faults", "deprecations")
"""The return values that each run adds to the result."""


def merge_results(first: Mapping[str, Any], then: Mapping[str, Any]) -> dict[str, Any]:
    """Return the results of two consecutive runs as one result."""
    added = {}
    for key in ADDED:
        if key in first or key in then:
            added[key] = [*(first.get(key) or []), *(then.get(key) or [])]
    # a run that has not applied its steps yet plans again, with the same messages
    for key in added.keys() & {"warnings", "faults"}:
        added[key] = list(dict.fromkeys(added[key]))
    return {**first, **then, **added, "changed": bool(first.get("changed") or then.get("changed"))}


def plain(value: Any) -> Any:
    """Return the value in Python's own lists and mappings.

    Those of Ansible wrap each value whenever it is read, which is slow. A validator would also copy their plugin loaders.
    """
    if isinstance(value, Mapping):
        return {name: plain(item) for name, item in value.items()}
    return [plain(item) for item in value] if isinstance(value, (list, tuple)) else value
