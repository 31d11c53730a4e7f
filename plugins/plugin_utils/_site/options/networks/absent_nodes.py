# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The nodes whose firewall a run cannot see. The routing mesh opens each port there, too, at the latest when they return."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from typing import NamedTuple

from .....module_utils._base.core.table import Document
from .....module_utils._base.core.wording import list_names
from .....module_utils._cluster.nodes.stale import without_stale
from ...model.node_names import node_names
from ...model.run import Run

DOWN = "the node is down"


class Nodes(NamedTuple):
    """The nodes of the swarm, by their names in the inventory. Those that it lacks are `unlisted`, and have their hostnames."""

    members: Collection[str]
    down: Collection[str]
    unlisted: Collection[str]


def nodes_of(run: Run, report: Document) -> Nodes:
    """Return the nodes in the report of a manager, without the stale ones."""
    listed = [dict(node) for node in without_stale(report.get("nodes") or ())]
    names = node_names(run, listed)
    members = set(names.values())
    down = {names[node["id"]] for node in listed if node["state"] == "down"}
    unlisted = members.difference(run.names)
    unmatched = {name for name in run.names if name not in members and name not in run.reports}
    if not (unlisted and unmatched):
        return Nodes(members, down, unlisted)
    # Each host that was not read can be any of these nodes.
    if down & unlisted:
        down |= unmatched
    return Nodes((members - unlisted) | unmatched, down - unlisted, ())


def lost_hosts(run: Run) -> list[str]:
    """Return the hosts of the play that are unreachable or have failed. A deploy ends those that it does not need."""
    if run.selection:
        return []
    return [name for name in run.targeted if name not in run.active]


def absent_problem(names: Collection[str], subjects: Sequence[str], reason: str, fix: str = "") -> str:
    """Return the refusal of new ports whose limits these nodes can lack."""
    nodes = list_names(sorted(names))
    fix = fix or f"Run the playbook site when it reaches {nodes}"
    return (
        f"{nodes}: swarm_published limits {list_names(subjects)}, but this run cannot set the limit: {reason.rstrip('. ')}. "
        f"Any client could reach the new port there. {fix}, "
        "or remove a lost node with the playbook remove_node. "
        "To accept the open port until then, run site with `--tags firewall`, and then this command with `--skip-tags firewall`."
    )


def down_problems(run: Run, report: Document, subjects: Sequence[str]) -> list[str]:
    """Return the refusal of a run that asks only one manager, and opens the limited ports `subjects`."""
    if not subjects:
        return []
    down = nodes_of(run, report).down
    return [absent_problem(down, subjects, DOWN)] if down else []
