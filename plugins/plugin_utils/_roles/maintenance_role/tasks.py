# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The decisions of the roles maintenance and drain."""

from collections.abc import Mapping, Sequence
from typing import Any

from ansible.module_utils.parsing.convert_bool import boolean

from ....module_utils._base.core.table import Json
from ..._members.rolling_restart import why_not_now
from ..._model.run import Run
from ..._model.tasks import decision
from ..._results.common import MAINTENANCE_MESH
from ..._results.operations import MAINTENANCE_INFO

type Node = Mapping[str, Any]
NODES = "__maintenance_nodes"


@decision(in_any_play=True)
def check_before_drain(run: Run) -> Json:
    """Return the problems that keep the nodes in service."""
    allowed = run.variable("__maintenance_allowed")
    return {"problems": refusals(run.result(MAINTENANCE_INFO), run.variable(NODES), run.variable("maintenance_reason"), allowed)}


@decision(in_any_play=True)
def check_after_drain(run: Run) -> Json:
    """Return the problems of the drained nodes in one line, because a later message quotes it."""
    problems = check_before_drain(run)["problems"]
    return {"problems": ["; ".join(problems)] if problems else []}


def refusals(seen: Mapping[str, Any], nodes: Sequence[Node], reason: str, allow_interruption: object = None) -> list[str]:
    """Return why these nodes must not stop now. `seen` is from the module _maintenance_swarm. With `-e`, the option is text."""
    allowed = None if allow_interruption is None else boolean(allow_interruption)
    lost = why_not_now(seen["nodes"], nodes[0]["node_id"], allowed)
    if not lost:
        return list(seen["problems"])
    majority = f"{nodes[0]['host']}: Docker must restart for {reason}, but {lost}. Start the other managers, and run again."
    return [majority, *seen["problems"]]


@decision(in_any_play=True)
def choose_leaving_availability(run: Run) -> Json:
    """Return the option of the module nodes for nodes that go away and return."""
    availability = "drain" if boolean(run.variable("maintenance_drain"), strict=False) else ""
    return {"nodes": [{**_entry(node, availability), "_away": "restart"} for node in run.variable(NODES)]}


@decision(in_any_play=True)
def choose_returning_availability(run: Run) -> Json:
    """Return the option of the module nodes for the time in which the tasks start (`first`), and for the end (`last`)."""
    nodes = run.variable(NODES)
    return {"first": returning(nodes, run.result(MAINTENANCE_MESH)["results"]), "last": returning(nodes)}


def returning(nodes: Sequence[Node], reports: Sequence[Node] = ()) -> list[dict[str, str]]:
    """Return the option that gives each node its availability. A paused node is active while its host reports that something `waits`."""
    awake = {node["node_id"] for node, report in zip(nodes, reports, strict=False) if report["waits"] and node["availability"] == "pause"}
    return [_entry(node, "active" if node["node_id"] in awake else node["availability"]) for node in nodes]


def _entry(node: Node, availability: str) -> dict[str, str]:
    entry = {"id": node["node_id"], "name": node["host"]}
    if availability:
        entry["availability"] = availability
    return entry
