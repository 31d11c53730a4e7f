# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Plans on the controller with the nodes that a manager has listed: their changes if `--limit` excludes it, and their restarts."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from ...module_utils._core.errors import SwarmError
from ...module_utils._core.item import parse_items
from ...module_utils._nodes.model import NODE, read_node
from ...module_utils._nodes.plan import RequestedNodes, joining_node, plan_nodes
from ...module_utils._site.plan import planned
from .._operations.rolling_restart import plan_restarts, read_hosts

Document = Mapping[str, Any]


def plan_listed_nodes(requested: Sequence[Document], listed: Sequence[Document]) -> dict[str, Any]:
    """The plan of the module `nodes` for the `requested` nodes, from the nodes that `cluster_info` has `listed` on a manager."""
    joining = [joining_node({**node, "id": node["name"]}) for node in requested if not node["id"]]
    entries = [{**node, "id": node["id"] or node["name"]} for node in requested]
    found = [read_node(_document(node)) for node in listed]
    try:
        plan = plan_nodes(RequestedNodes(parse_items(NODE, entries, "nodes", key="id")), (*found, *joining))
    except SwarmError as error:
        return {**planned([]), "problems": str(error).splitlines()}
    return {
        **planned([]),
        "steps": [step.shown() for step in plan.steps],
        "problems": [str(problem) for problem in plan.problems],
        "warnings": list(plan.warnings),
    }


def restart_problems(engines: Mapping[str, Document], memberships: Mapping[str, Document], listed: Sequence[Document]) -> list[str]:
    """Why the nodes cannot restart for their new settings. `engines` has the results of `daemon_config` by host."""
    # the role starts stopped Engines first, so the majority is not known yet
    if not all(engine.get("running") for engine in engines.values() if engine.get("member")):
        return []
    hosts = [
        {"host": host, "membership": memberships[host], "reason": ", ".join(engine.get("pending_restart") or ())}
        for host, engine in engines.items()
        if memberships[host]["state"] == "active"
    ]
    return [str(problem) for problem in plan_restarts(read_hosts(hosts), listed).problems]


def _document(node: Document) -> dict[str, Any]:
    """A node as the Engine lists it."""
    manager = {"ManagerStatus": {"Leader": node["leader"], "Reachability": node["reachability"]}} if node["reachability"] else {}
    return {
        "ID": node["id"],
        "Version": {"Index": 0},
        "Spec": {"Role": node["role"], "Availability": node["availability"], "Labels": node["labels"]},
        "Description": {"Hostname": node["hostname"]},
        "Status": {"State": node["state"]},
        **manager,
    }
