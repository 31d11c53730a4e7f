# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Whether a node is large enough for the reservations of a task. Docker stops the old task before it finds out."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from ..._base.core.item import Item
from ..._base.core.plan import Problem
from ..._base.core.table import dig
from ..._cluster.nodes.model import node_name
from .scheduling import Candidates, task_count

_RESOURCES = {"reservations.memory": ("MemoryBytes", 1 << 20, "MiB"), "reservations.cpus": ("NanoCPUs", 10**9, "CPUs")}


def fits(values: Mapping[str, Any], node: Item) -> bool:
    """Return whether a node without other tasks has room for one with these options."""
    return not _shortages(values, node)


def check_sizes(
    changed: Sequence[Item], before: Mapping[str, Item], after: Mapping[str, Item], candidates: Candidates, waits: bool
) -> tuple[list[Problem], list[str]]:
    """Return the problems and warnings for the entries whose tasks are too large. A run that `waits` would fail on them."""
    problems = []
    warnings = []
    for item in changed:
        values = after[item.name].values
        if not any(values.get(option) for option in _RESOURCES):
            continue
        nodes = candidates.active(values)
        small = [node for node in nodes if not fits(values, node)]
        if not small or not task_count(values, len(nodes)):
            continue
        largest = max(small, key=lambda node: _size(node, "MemoryBytes"))
        shortage = " and ".join(_shortages(values, largest))
        if len(small) == len(nodes):
            problem = Problem(item.where, f"no active node that suits it is large enough: {shortage}", "lower the reservation")
            old = before[item.name].values if item.name in before else None
            if waits or (old and task_count(old, 1) and any(fits(old, node) for node in candidates.active(old))):
                problems.append(problem)
            else:
                warnings.append(str(problem))
        elif values["mode"].startswith("global"):
            reason = f"its tasks cannot start on {', '.join(map(node_name, small))}: {shortage}"
            problem = Problem(item.where, reason, "lower the reservation, or exclude these nodes with a constraint")
            if item.name not in before or any(fits(before[item.name].values, node) for node in small):
                problems.append(problem)
            else:
                warnings.append(str(problem))
    return problems, warnings


def _shortages(values: Mapping[str, Any], node: Item) -> list[str]:
    shortages = []
    for option, (key, factor, unit) in _RESOURCES.items():
        reserved, size = values.get(option) or 0, _size(node, key)
        # a host that joins in this run has no size yet
        if 0 < size < reserved:
            shortages.append(f"{option} is {reserved / factor:g} {unit}, but {node_name(node)} has {size // factor}")
    return shortages


def _size(node: Item, key: str) -> int:
    return int(dig(node.document, ("Description", "Resources", key)) or 0)
