# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A container on the network host can join no other network. Docker accepts such a service, and each of its tasks fails."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from ..._base.core.item import Item
from ..._base.core.plan import Problem
from .scheduling import task_count


def check_host_network(changed: Sequence[Item], before: Mapping[str, Item], after: Mapping[str, Item]) -> tuple[list[Problem], list[str]]:
    """Return problems for services that would begin to fail, and warnings for those that fail already or have no task."""
    problems = []
    warnings: list[str] = []
    for item in changed:
        found = _conflicts(item.where, after[item.name].values)
        old = before.get(item.name)
        fails_already = old and _conflicts(item.where, old.values) and task_count(old.values, 1)
        if fails_already or not task_count(after[item.name].values, 1):
            warnings += map(str, found)
        else:
            problems += found
    return problems, warnings


def _conflicts(where: str, values: Mapping[str, Any]) -> list[Problem]:
    names = [network["name"] for network in values.get("networks") or ()]
    if "host" not in names:
        return []
    found = []
    if others := [name for name in names if name != "host"]:
        reason = f"a task on the network host cannot also use {', '.join(others)}"
        fix = "use only host, or remove host and publish the ports in host mode"
        found.append(Problem(f"{where}.networks", reason, fix))
    if any(port.mode == "ingress" for port in values.get("publish") or ()):
        reason = "a task on the network host cannot publish ports through the routing mesh"
        fix = "remove the ports, since the program listens on its node itself, or use another network"
        found.append(Problem(f"{where}.publish", reason, fix))
    return found
