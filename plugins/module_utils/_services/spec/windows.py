# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Services on an encrypted network that Docker can schedule on a Windows node.

Windows has no encryption of overlay networks. Docker starts such a task without an error, but it reaches no task on Linux.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence

from ..._base.core.item import Item
from ..._base.core.plan import Problem
from ..._base.core.wording import list_names
from ..._cluster.nodes.model import WINDOWS, node_name, platform
from .scheduling import Candidates

DECIDING = ("networks", "publish", "placement.constraints", "placement.platforms")


def check_windows(
    present: Sequence[Item], after: Mapping[str, Item], candidates: Candidates, encrypted: Collection[str], ingress: str
) -> tuple[list[Problem], list[str]]:
    """Return the problems, and warnings for entries that set neither networks nor placement: these only scale a service, or wait for it.

    A drained node counts, too, since it gets tasks as soon as it is active.
    """
    if not encrypted:
        return [], []
    problems, warnings = [], []
    for item in present:
        values = after[item.name].values
        attached = [network["name"] for network in values.get("networks") or ()]
        if any(port.mode == "ingress" for port in values.get("publish") or ()):
            attached.append(ingress)
        networks = [name for name in attached if name in encrypted]
        suitable = candidates.suitable(values) if networks else ()
        windows = sorted(node_name(node) for node in suitable if platform(node) == WINDOWS)
        if not windows:
            continue
        reason = f"Docker can run its tasks on Windows ({list_names(windows)}), which cannot use the encrypted network {networks[0]}"
        fix = "add the constraint `node.platform.os == linux`"
        problem = Problem(item.where, reason, fix if len(windows) < len(suitable) else f"use a network without `encrypted`, or {fix}")
        if any(option in item.values for option in DECIDING):
            problems.append(problem)
        else:
            warnings.append(str(problem))
    return problems, warnings
