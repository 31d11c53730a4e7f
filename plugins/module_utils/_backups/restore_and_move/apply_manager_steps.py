# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The module `_data_manager`: the steps on a manager that find, stop and start a service with data."""

from __future__ import annotations

import time
from collections.abc import Callable, Mapping, Sequence
from dataclasses import asdict
from typing import Any

from ..._base.core.apply_module import run_reading
from ..._base.core.errors import SwarmError
from ..._base.core.item import Item
from ..._base.core.reconcile import run
from ..._base.core.table import Json
from ..._base.core.work import Reconciliation
from ..._base.engine import client
from ..._cluster.nodes.read import list_nodes
from ..._operations.maintenance.move import with_placement
from ..._operations.maintenance.workload import Service, read_services
from ..._services.jobs.read_running import read_running_jobs, wait_for_jobs
from ..._services.jobs.running import Outage
from ..._services.local_data.data_rule import with_order
from ..._services.planner.new_tasks import NewTasks
from ..._services.registries.registry import registry_options
from ..._services.replacements.read import find_obstacles
from ..._services.spec.model import is_job
from ..restic.job import DRILL
from ..restic.records import read_record
from . import apply_first_start
from .apply_missing_data import HoldWork, admit_clients, note_volumes
from .apply_service import ON_NEW_DATA, ON_OLD_DATA, STOPPED, ServiceWork, read_service
from .apply_temporary import ABSENT, LOADING, VOLUMES, TemporaryWork
from .interrupted import find_interrupted
from .location import locate
from .model import MOVE, UNCHANGED, LocationRequest
from .service import user_constraints


def read_location(module: Any) -> Json:
    """Find the service of the request, and its nodes. Raises SwarmError."""
    engine = client.connect(module.params)
    tasks = engine.get("/tasks", {"filters": {"desired-state": ["ready", "running"]}}) or ()
    documents = engine.get("/services") or ()
    services = read_services(documents, tasks)
    request = read_record(LocationRequest, module.params["request"])
    nodes = list_nodes(engine)
    location = locate(request, nodes, services)
    result: Json = {"location": asdict(location)}
    service = next((service for service in services if service.name == request.service), None)
    interrupted = find_interrupted(request, location, nodes, service, time.time())
    if interrupted:
        result["interrupted"] = asdict(interrupted)
    elif service and request.purpose == MOVE and location.moves:
        _check_new_tasks(engine, module.params, service, nodes, location.target.id)
    outage = Outage(services=[service.spec] if service else [])
    if request.purpose != DRILL and any(is_job(job) and outage.is_needed_by(job["Spec"]) for job in documents):
        result["job_lines"] = [job.line for job in read_running_jobs(engine, outage)]
    return result


def _check_new_tasks(engine: client.Engine, params: Mapping[str, Any], service: Service, nodes: Sequence[Item], target: str) -> None:
    """Raise SwarmError if the service could not start on the node with this ID."""
    spec = with_order(with_placement(service.spec, Constraints=user_constraints(service.spec)), "stop-first")
    request = NewTasks(f"service {service.name}", service.document, spec, without=[node.id for node in nodes if node.id != target])
    problems = find_obstacles(engine, params, [request], nodes)
    if problems:
        raise SwarmError("\n".join(f"{problem} {UNCHANGED}." for problem in problems))


def await_jobs(module: Any) -> Json:
    """Wait for the running jobs that use the service of the request. Raises NotReady."""
    engine = client.connect(module.params)
    service, _tasks = read_service(engine, module.params["request"]["service"])
    if service:
        wait_for_jobs(engine, Outage(services=[service["Spec"]]), module.params["wait_timeout"])
    return {}


READING = {"locate": read_location, "jobs": await_jobs, "note": note_volumes, "admit": admit_clients}
CHANGING: Mapping[str, Callable[[Any], Reconciliation[Any]]] = {
    "service": ServiceWork,
    "temporary": TemporaryWork,
    "first_start": apply_first_start.FirstStartWork,
    "hold": HoldWork,
}


def run_module(module: Any) -> None:
    """Run the requested step."""
    name = module.params["step"]
    if name in READING:
        run_reading(module, READING[name])
    else:
        run(module, CHANGING[name])


def options() -> Json:
    """Return the argument spec of the module."""
    return {
        **apply_first_start.options(),
        "step": {"type": "str", "required": True, "choices": sorted({*READING, *CHANGING})},
        "state": {"type": "str", "choices": [STOPPED, ON_NEW_DATA, ON_OLD_DATA, LOADING, VOLUMES, ABSENT]},
        "request": {"type": "dict"},
        "switch": {"type": "dict"},
        "plan": {"type": "dict"},
        "prepared": {"type": "dict", "default": {}},
        "registries": {"type": "list", "elements": "dict", "default": [], "options": registry_options()},
        "note": {"type": "dict"},
        "nodes": {"type": "list", "elements": "dict", "default": []},
        "moved": {"type": "dict", "default": {}},
    }
