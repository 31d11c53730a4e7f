# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Asks the rule for new tasks, for the operations that replace the tasks of services which they do not define."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from typing import Any, TypeVar

from ..._base.core.context import Context
from ..._base.core.item import Item
from ..._base.core.plan import Plan, Problem, Step, Verdict
from ..._base.core.table import Document, Json, differences, parse, write
from ..._base.engine.client import Engine
from ..._base.engine.tasks import list_tasks
from ..._cluster.nodes.model import takes_tasks
from ..._cluster.nodes.read import list_nodes
from ..local_data.risks import DataReport
from ..planner.new_tasks import Facts, NewTasks, NoRoom, find_no_room, judge_new_tasks
from ..registries.lost_builds import LostBuild
from ..registries.read_builds import RunningBuilds
from ..spec.image_names import image_name_of
from ..spec.model import SERVICE, read_service
from ..spec.room import Workload
from ..spec.tasks import is_running, tasks_by_service
from ..spec.writes import write_service
from ..volumes.read_pins import with_verdicts

State = TypeVar("State")
Corrections = Mapping[str, Mapping[str, Any]]
"""The options that can give a service room for its new tasks, by its name."""
CORRECTED = "corrected"
"""The condition of a correction. It is true at once, and makes the module read the new version of the service."""


def find_obstacles(engine: Engine, params: Mapping[str, Any], requests: Sequence[NewTasks], nodes: Sequence[Item]) -> tuple[Problem, ...]:
    """Return the answer for a drain, a rebalance or a move, whose own plan decides where the data is."""
    facts = Facts(nodes, read_running(engine, requests, nodes), builds=_lost_builds(engine, params, requests, nodes))
    return judge_new_tasks(requests, facts).problems


def with_answer(
    engine: Engine,
    params: Mapping[str, Any],
    plan: Plan[State],
    updates: Iterable[tuple[Document, Document]],
    has_begun: bool = False,
    corrections: Corrections | None = None,
) -> Plan[State]:
    """Return the plan with the answer, and with the first steps that its services need: a pin, or a correction that makes room.

    `updates` has each service with the spec of its new tasks. An operation that `has_begun` is stopped only by what it cannot end with,
    and by a certain loss of data. The `corrections` of the inventory count before those of the caller.
    """
    requests = [NewTasks(f"service {spec['Name']}", service, spec) for service, spec in updates]
    if not requests:
        return plan
    nodes = list_nodes(engine)
    facts = Facts(nodes, read_running(engine, requests, nodes))
    corrections = {**(corrections or {}), **Context.of(params).site.get("corrections", {})}
    steps = []
    for index, request in enumerate(requests):
        if request.name not in corrections or not find_no_room(request, facts):
            continue
        values = parse(SERVICE, corrections[request.name], request.where)
        corrected = replace(request, spec=_with_options(request.spec, values))
        if not find_no_room(corrected, facts):
            requests[index] = corrected
            steps.append(_correction(request.service, values))
    pinned = with_verdicts(engine, replace(plan, problems=()), [(request.service, request.spec) for request in requests], has_begun)
    builds = {} if has_begun or plan.problems or pinned.problems else _lost_builds(engine, params, requests, nodes)
    answer = judge_new_tasks(requests, replace(facts, data=DataReport(pinned.problems), builds=builds))
    problems = (*plan.problems, *map(_with_command, answer.problems))
    return replace(pinned, steps=(*steps, *map(answer.given_to, pinned.steps)), problems=problems)


def read_running(engine: Engine, requests: Sequence[NewTasks], nodes: Sequence[Item]) -> list[Workload]:
    """Return the services of those requests that can lack room, and the others that take it."""
    all_active = all(map(takes_tasks, nodes))
    names = set()
    for request in requests:
        if not request.is_scheduled and (not all_active or Workload({"Spec": request.spec}, ()).takes_room):
            names.add(request.name)
    if not names:
        return []
    services = [each for each in engine.get("/services") or () if each["Spec"]["Name"] in names or Workload(each, ()).takes_room]
    tasks = tasks_by_service(filter(is_running, list_tasks(engine, "service", [service["ID"] for service in services])))
    return [Workload(service, tuple(tasks.get(service["ID"], ()))) for service in services]


def _lost_builds(engine: Engine, params: Mapping[str, Any], requests: Sequence[NewTasks], nodes: Sequence[Item]) -> dict[str, LostBuild]:
    """Return the lost builds of the services that have a task to lose."""
    with_digest = [request for request in requests if image_name_of(request.spec).digest]
    if not with_digest:
        return {}
    builds = RunningBuilds(engine, params, nodes, engine.get("/info")["Swarm"]["NodeID"])
    lost: dict[str, LostBuild] = {}
    for request in with_digest:
        if request.name not in lost and builds.tests.runs(request.service["ID"]):
            lost.update(builds.lost([{**request.service, "Spec": request.spec}], request.without))
    return lost


def _with_options(spec: Document, values: Mapping[str, Any]) -> Json:
    return dict(write(SERVICE, values, {"Spec": spec})["Spec"])


def _correction(service: Document, values: Mapping[str, Any]) -> Step:
    item = f"service {service['Spec']['Name']}"
    changes = differences(SERVICE, values, read_service(service).values)
    spec = _with_options(service["Spec"], {change.option: values[change.option] for change in changes})
    description = f"update {item}: {', '.join(change.change for change in changes)}, so that its new tasks have room"
    return Step("update", item, description, write_service(service, spec, Verdict.UNKNOWN), awaits=CORRECTED)


def _with_command(problem: Problem) -> Problem:
    """Return a problem whose fix also helps if this run has no entry for the service."""
    if not (isinstance(problem, NoRoom) and problem.stop_first_helps):
        return problem
    command = f"docker service update --detach --update-order stop-first {problem.service}"
    fix = f"{problem.fix}. The playbook site reads the order from the entry. Without site or without an entry, run `{command}`"
    return replace(problem, fix=fix)
