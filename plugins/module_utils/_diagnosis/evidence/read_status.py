# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The module `_status`: what one host knows about the swarm and its backups. It needs no Python library, and no root for the Engine."""

from __future__ import annotations

import os
import time
from collections.abc import Sequence
from contextlib import closing
from dataclasses import asdict
from typing import Any

from ..._base.core.docker_names import SERVICE_LABEL
from ..._base.core.errors import SwarmError
from ..._base.core.stack import stack_of
from ..._base.core.table import Document, Json, dig
from ..._base.engine.client import SOCKET, Engine
from ..._base.engine.plain import PlainEngine, unix_socket
from ..._base.engine.tasks import down_nodes, without_lost_tasks
from ..._cluster.membership.model import instant
from ..._cluster.nodes.read import list_nodes, show_node
from ..._operations.job_timers.read_results import last_result
from ..._services.spec.image_names import image_of
from ..._services.spec.model import is_job
from ..._services.spec.tasks import created, of_template
from .read_backups import read_backups


def options() -> Json:
    """Return the argument spec."""
    return {
        "docker_host": {"type": "str", "default": SOCKET},
        "timeout": {"type": "int", "default": 20},
        "builds": {"type": "list", "elements": "str"},
    }


def read_status(module: Any) -> Json:
    """Return the values of the module. An Engine that does not answer is a result, and no failure."""
    host = module.params["docker_host"]
    if module.params["builds"]:
        with closing(PlainEngine(host, lambda: unix_socket(host, module.params["timeout"]))) as engine:
            return {"builds": read_builds(engine, module.params)}
    status: Json = {"clock": time.time(), "is_root": os.geteuid() == 0, "error": ""}
    running: set[str] = set()
    try:
        with closing(PlainEngine(host, lambda: unix_socket(host, module.params["timeout"]))) as engine:
            containers = engine.get("/containers/json", {"filters": {"label": [SERVICE_LABEL]}}) or ()
            running = {container["Labels"][SERVICE_LABEL] for container in containers}
            membership = engine.get("/info").get("Swarm") or {}
            status["node_id"] = membership.get("NodeID")
            if membership.get("ControlAvailable"):
                status["swarm"] = read_swarm(engine)
    except SwarmError as error:
        status["error"] = str(error)
    if status["is_root"]:
        status["backups"] = read_backups(status["clock"], running, asks_repository=False)
    return {"status": status}


def read_builds(engine: Engine, params: Document) -> Json:
    """Return what the registries say about the services in the option `builds`. Only one manager asks."""
    from ..._services.registries.read_builds import RunningBuilds

    services = [service for service in engine.get("/services") or () if service["Spec"]["Name"] in params["builds"]]
    return RunningBuilds(engine, params, list_nodes(engine), engine.get("/info")["Swarm"]["NodeID"]).states(services)


def read_swarm(engine: Engine) -> Json:
    """Return the nodes and the services, with three calls."""
    services = engine.get("/services", {"status": "true"}) or ()
    tasks: dict[str, list[Document]] = {service["ID"]: [] for service in services}
    for task in engine.get("/tasks") or ():
        tasks.get(task.get("ServiceID", ""), []).append(task)
    nodes = list_nodes(engine)
    documents = [node.document for node in nodes]
    down = down_nodes(documents)
    lost = [task for own in tasks.values() for task in own if task.get("NodeID") in down]
    shown = [_service(service, tasks[service["ID"]], documents) for service in without_lost_tasks(services, lost)]
    return {"nodes": [show_node(node) for node in nodes], "services": shown}


def _changed(service: Document, tasks: Sequence[Document]) -> float | None:
    """Return when the tasks of a service last got a new spec.

    Each new leader sets UpdatedAt, and an update that replaces no task clears UpdateStatus.
    """
    if not service.get("PreviousSpec"):
        return instant(service.get("CreatedAt") or "")
    started = instant(dig(service, ("UpdateStatus", "StartedAt")) or "")
    if started:
        return started
    current = {task["ID"] for task in of_template(service, tasks)}
    replaced = max((created(task) for task in tasks if task["ID"] not in current), default=0)
    times = [created(task) for task in tasks if created(task) > replaced]
    return min(filter(None, [*times, instant(service.get("UpdatedAt") or "")]), default=None)


def _service(service: Document, tasks: Sequence[Document], nodes: Sequence[Document]) -> Json:
    counts = service.get("ServiceStatus") or {}
    update = service.get("UpdateStatus") or {}
    shown = {
        "name": service["Spec"]["Name"],
        "stack": stack_of(service),
        "image": image_of(service["Spec"]),
        "running": counts.get("RunningTasks") or 0,
        "desired": counts.get("DesiredTasks") or 0,
        "update": update.get("State") or "",
        "changed": _changed(service, tasks),
        "is_job": is_job(service),
    }
    scheduled = last_result(service, time.time(), tasks, nodes)
    if scheduled:
        return {**shown, "scheduled": asdict(scheduled)}
    if tasks and is_job(service):
        last = max(tasks, key=lambda task: instant(task.get("CreatedAt") or "") or 0)["Status"]
        exit_code = dig(last, ("ContainerStatus", "ExitCode")) or 0
        shown["last_run"] = {"state": last["State"], "exit_code": exit_code, "time": instant(last.get("Timestamp") or "")}
    return shown
