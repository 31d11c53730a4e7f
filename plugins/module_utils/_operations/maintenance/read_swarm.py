# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The work of the modules `_drain_impact` and `_maintenance_swarm`, which read the swarm on a manager."""

from __future__ import annotations

import time
from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace
from typing import Any

from ..._base.core.errors import EngineError, EngineUnreachable, SwarmError, about
from ..._base.core.item import Item
from ..._base.core.plan import Problem
from ..._base.core.waiting import despite_elections, look_until, pause_for
from ..._base.engine.client import Engine
from ..._base.engine.plain import reading_engine
from ..._cluster.nodes.model import node_name, reachable, ready
from ..._cluster.nodes.read import list_nodes, show_node
from ..._services.jobs.read_running import read_running_jobs, wait_for_jobs
from ..._services.jobs.running import Outage
from ..._services.progress.convergence import progress
from ..._services.spec.read_listeners import read_published
from .baseline import (
    missing_services,
    published_ports,
    read_service_baselines,
    remaining_baselines,
    service_baselines,
    show_service_baselines,
)
from .data import REMOVAL, RESTART, data_problems
from .drain import downtimes
from .incomplete import incomplete
from .read_obstacles import drain_obstacles
from .read_storage import list_services
from .send_traffic import working
from .workload import Service

Params = Mapping[str, Any]
STEADY_SECONDS = 10.0


def read_impact(module: Any) -> Mapping[str, Any]:
    """Return the results of the module `_drain_impact`."""
    params = module.params
    engine = reading_engine(params)
    nodes = list_nodes(engine)
    services = list_services(engine, params["storage"])
    batches = params["batches"]
    ids = [node for batch in batches for node in batch]
    problems = _refusals(engine, nodes, services, dict.fromkeys(ids, params["away"]), params)
    remaining = {}
    if params["away"] == REMOVAL:
        remaining["remaining"] = show_service_baselines(remaining_baselines(nodes, _steady(engine, services), ids))
    lines = downtimes(nodes, services, batches, params["away"], params["undrained"])
    drains = [dict.fromkeys(batch, params["away"]) for batch in batches if set(batch).isdisjoint(params["undrained"])]
    lost = drain_obstacles(engine, params, nodes, services, drains)
    if params["allow_interruption"]:
        lines += [about(problem.item, f"{problem.reason}.") for problem in lost]
    else:
        problems += map(str, lost)
    if params["away"] == RESTART:
        lines += [job.line for job in read_running_jobs(engine, _outage(services, ids))]
    return {"downtimes": lines, "problems": problems, **remaining}


def _steady(engine: Engine, services: Sequence[Service]) -> list[Service]:
    """Return the services without the tasks that fail right after their start. These would not count after the operation either."""
    clock = time.time() if engine.on_this_host else None
    seconds = max((progress(service.document, service.tasks, {}, clock=clock).monitor_left for service in services), default=0)
    if not seconds:
        return list(services)
    pause_for(min(seconds, STEADY_SECONDS))
    running = {task["ID"] for service in list_services(engine) for task in service.tasks}
    return [replace(service, tasks=tuple(task for task in service.tasks if task["ID"] in running)) for service in services]


def _outage(services: Sequence[Service], nodes: Collection[str]) -> Outage:
    """Describe what stops with these nodes. A job can use a service without data while it has a task elsewhere."""
    stopped = []
    for service in services:
        leaving = [node in nodes for node in service.placed]
        if any(leaving) and (all(leaving) or service.data):
            stopped.append(service.spec)
    return Outage(nodes, stopped)


def _refusals(engine: Engine, nodes: Sequence[Item], services: Sequence[Service], away: Mapping[str, str], params: Params) -> list[str]:
    """Return why these nodes must not go. A lost node can always be removed: it can be what keeps another operation from completing."""
    kind = next(iter(away.values()), "")
    lost = kind == REMOVAL and not any(ready(node) for node in nodes if node.id in away)
    problems: list[Problem] = []
    if away and not lost:
        problems += incomplete(nodes, services, engine.get("/networks") or (), kind, [*away, *params["resumed"]])
    problems += data_problems(nodes, services, away, params.get("accept_data_loss") or (), "removal_accept_data_loss")
    return [str(problem) for problem in problems]


def read_step(module: Any) -> Mapping[str, Any]:
    """Return the results of the module `_maintenance_swarm`."""
    steps = {"note": _baseline, "ready": _ready, "services": _services}
    return steps[module.params["step"]](module.params)


def _baseline(params: Params) -> Mapping[str, Any]:
    engine, away = reading_engine(params), dict.fromkeys(params["nodes"], RESTART)
    nodes, services = list_nodes(engine), list_services(engine, params["storage"])
    if away and wait_for_jobs(engine, _outage(services, away), params["seconds"]):
        nodes, services = list_nodes(engine), list_services(engine, params["storage"])
    result: dict[str, Any] = {
        "nodes": [show_node(node) for node in nodes],
        "services": show_service_baselines(service_baselines(nodes, _steady(engine, services), away)),
        "published": published_ports(services),
        "host_ports": published_ports(services, "host"),
    }
    if not away:
        result["expected"] = working(engine)
        result.update(read_published(engine))
    spread = [service for service in services if service.replicated and service.data and len(service.placed) > 1]
    result["together"] = [sorted(service.placed) for service in spread]
    result["problems"] = _refusals(engine, nodes, services, away, params)
    return result


def _ready(params: Params) -> Mapping[str, Any]:
    """Wait until the nodes are ready. This manager can be the node that returns, so its Engine need not answer yet."""

    def look() -> Mapping[str, Any]:
        try:
            nodes = [node for node in list_nodes(reading_engine(params)) if node.id in params["nodes"]]
        except (EngineError, EngineUnreachable) as error:
            return {"problems": [str(error)], "down": []}
        late = [node for node in nodes if not ready(node) or (node.values["role"] == "manager" and not reachable(node))]
        problems = [f"node {node_name(node)} is {'not reachable' if ready(node) else show_node(node)['state']}" for node in late]
        known = {node.id for node in nodes}
        problems += [f"the swarm has no node {node_id}" for node_id in params["nodes"] if node_id not in known]
        down = [node.id for node in late if show_node(node)["state"] == "down"]
        return {"problems": problems, "down": down, "nodes": [show_node(node) for node in nodes]}

    found = look_until(look, lambda seen: not seen["problems"], params["seconds"])
    if found["problems"]:
        return found
    engine = reading_engine(params)
    services = list_services(engine)
    published = published_ports(services)
    return {**found, "expected": working(engine, published), "published": published, "host_ports": published_ports(services, "host")}


def _services(params: Params) -> Mapping[str, Any]:
    engine = reading_engine(params)
    baselines = [read_service_baselines(baseline) for baseline in params["notes"]]

    def look() -> tuple[Sequence[Item], Sequence[Service], Mapping[str, str]]:
        nodes = list_nodes(engine)
        services = list_services(engine, params["storage"])
        clock = time.time() if engine.on_this_host else None
        return nodes, services, missing_services(baselines, nodes, services, params["nodes"], clock)

    nodes, services, missing = look_until(lambda: despite_elections(look), lambda seen: not seen[2], params["seconds"])
    problems = [missing[service.id] + _last_error(engine, service, nodes) for service in services if service.id in missing]
    return {"problems": problems, "nodes": [show_node(node) for node in nodes], "held": any(service.held for service in services)}


def _last_error(engine: Engine, service: Service, nodes: Sequence[Item]) -> str:
    try:
        tasks = engine.get("/tasks", {"filters": {"service": [service.id]}}) or ()
    except SwarmError:
        return ""
    failure = progress(service.document, tasks, {node.id: node_name(node) for node in nodes}).failure
    return f" ({failure})" if failure else ""
