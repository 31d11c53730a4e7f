# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The diffs of `--diff`: one for each object, under its hosts and its name."""

import difflib
import json
from collections.abc import Iterator, Mapping
from typing import Any

from ...module_utils._base.core.table import Json
from .._plan.combined import SWARM, places_text
from .._plan.phases import BY_NAME


def object_diffs(hosts: Mapping[str, Mapping[str, Json]]) -> list[Json]:
    """Return the diffs in the format of Ansible. One that is equal on several hosts is there once. `hosts` has their plans by name."""
    places: dict[tuple[str, ...], dict[str, None]] = {}
    for host, plans in hosts.items():
        for plan in plans.values():
            for found in _objects(plan):
                place = SWARM if BY_NAME[plan["phase"]].manager else host
                places.setdefault(found, {})[place] = None
    diffs = []
    for (name, before, after), where in places.items():
        header = f"{places_text(list(where), len(hosts))}: {name}"
        diffs.append({"before": before, "after": after, "before_header": header, "after_header": header})
    return diffs


def _objects(plan: Json) -> Iterator[tuple[str, ...]]:
    """Yield the name of each changed object, and its text before and after."""
    items = {step["item"].partition(" ")[2]: step["item"] for step in plan["steps"] if step.get("item")}
    for diff in plan["diff"]:
        for name in {**diff["before"], **diff["after"]}:
            yield items.get(name, name), _text(diff["before"].get(name)), _text(diff["after"].get(name))


def _text(value: Any) -> str:
    if value is None:
        return ""
    if isinstance(value, str):
        return value.removesuffix("\n") + "\n"
    return json.dumps(value, indent=2, sort_keys=True, ensure_ascii=False) + "\n"


def diff_lines(diff: Json) -> list[str]:
    """Return the lines that differ, each with the one before and after it."""
    lines = list(difflib.unified_diff(diff["before"].splitlines(), diff["after"].splitlines(), n=1, lineterm=""))
    return [line for line in lines[2:] if line[0] != "@"]
