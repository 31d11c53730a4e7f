# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads the settings and the objects of the swarm, for the parts of `read_cluster` that most runs do not need."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from functools import partial
from typing import Any, Callable

from ..._base.core.item import STACK_LABEL
from ..._base.core.stack import stack_of
from ..._base.core.table import Document, Json, dig, show
from ..._base.engine.client import Engine
from ..._base.engine.tasks import down_nodes, list_tasks, without_lost_tasks
from ..._networks.definitions.capacity import Listing, capacity
from ..._networks.definitions.model import NETWORK, read_network
from ..._networks.definitions.read_containers import show_attachments
from ..._networks.definitions.read_overlays import attachments, network_names
from ..._services.local_data.database_mounts import Files
from ..._services.progress.read_documents import ServiceDocuments
from ..._services.releases.read_history import Records
from ..._services.secrets.model import CONFIG, SECRET, Family, generations, newest_objects, read_content, show_content
from ..._services.spec.completion import can_complete, completed_tasks, is_periodic
from ..._services.spec.model import SERVICE, has_completed, is_job, named_networks, read_service
from ..._services.spec.ports import read_ports, show_ports
from ..._services.spec.references import with_names
from ..._services.spec.schedule import schedule_of
from .model import SWARM, read_swarm

Shown = dict[str, Any]
OUR_CONFIGS = "meshwork.swarm."
"""The lock and the records of the collection are configs."""


def _swarm(engine: Engine) -> Shown:
    return show(SWARM, read_swarm(engine.get("/swarm")).values)


def _swarm_networks(engine: Engine) -> list[Mapping[str, Any]]:
    return list(engine.get("/networks", {"filters": {"scope": ["swarm"]}}) or ())


def _networks(engine: Engine) -> list[Shown]:
    listing = Listing(engine.get("/services") or (), [*(engine.get("/tasks") or ()), *attachments(engine)], engine.get("/nodes") or ())
    return [{**show_network(document), "capacity": capacity(read_network(document), listing)} for document in _swarm_networks(engine)]


def show_network(document: Mapping[str, Any]) -> Shown:
    """Return a network as users write it, with its ID and its VNIs."""
    return {
        "id": str(document["Id"]),
        "name": str(document["Name"]),
        "vnis": [],
        **show(NETWORK, read_network(document).values),
        "ingress": bool(document.get("Ingress")),
    }


def _services(engine: Engine) -> list[Shown]:
    services = engine.get("/services", {"status": "true"}) or ()
    names = network_names(engine, _swarm_networks(engine), services)
    ending = [service["ID"] for service in services if can_complete(service)]
    tasks = list_tasks(engine, "service", ending)
    sources = _sources(engine, services)
    lost = list_tasks(engine, "node", down_nodes(engine.get("/nodes") or ()))
    shown = []
    for service in without_lost_tasks(services, lost):
        own_tasks = [task for task in tasks or () if task["ServiceID"] == service["ID"]]
        shown.append({**_service(with_names(service, sources), names), "completed": len(completed_tasks(service, own_tasks))})
    return shown


def _sources(engine: Engine, services: Sequence[Mapping[str, Any]]) -> dict[str, str]:
    """Return the names that entries have for secrets and configs, by the ID of the newest object."""
    sources = {}
    for family in (SECRET, CONFIG):
        path = ("Spec", "TaskTemplate", "ContainerSpec", family.plural.capitalize())
        if any(dig(service, path) for service in services):
            newest = newest_objects(read_content(family, document) for document in engine.get(family.path) or ())
            sources.update({identity: name for name, (identity, _object) in newest.items()})
    return sources


def _service(document: Mapping[str, Any], names: Mapping[str, str]) -> Shown:
    endpoint: Mapping[str, Any] = document.get("Endpoint") or {}
    status: Mapping[str, Any] = document.get("ServiceStatus") or {}
    return {
        "id": str(document["ID"]),
        "name": str(document["Spec"]["Name"]),
        "stack": stack_of(document),
        **show(SERVICE, read_service(named_networks(document, names)).values),
        "ports": show_ports(read_ports(endpoint.get("Ports") or ())),
        "vips": [
            {"network": names.get(vip["NetworkID"], vip["NetworkID"]), "address": str(vip.get("Addr") or "").partition("/")[0]}
            for vip in endpoint.get("VirtualIPs") or ()
            if vip.get("Addr")
        ],
        "running": int(status.get("RunningTasks") or 0),
        "desired": int(status.get("DesiredTasks") or 0),
        "stable": is_stable(document),
    }


def is_stable(document: Mapping[str, Any]) -> bool:
    """Return whether a service runs all its tasks, and no update is paused. Jobs end, so they are never stable."""
    status: Mapping[str, Any] = document.get("ServiceStatus") or {}
    update = str((document.get("UpdateStatus") or {}).get("State") or "")
    if not {"Replicated", "Global"}.intersection(document["Spec"].get("Mode") or {}) or update in ("paused", "rollback_paused"):
        return False
    return int(status.get("RunningTasks") or 0) >= int(status.get("DesiredTasks") or 0)


def _tasks(engine: Engine) -> list[Shown]:
    services = {str(service["ID"]): str(service["Spec"]["Name"]) for service in engine.get("/services") or ()}
    tasks = engine.get("/tasks", {"filters": {"desired-state": ["running"]}}) or ()
    return [_task(task, services) for task in tasks if task["Status"]["State"] == "running" and task.get("ServiceID") in services]


def _task(task: Mapping[str, Any], services: Mapping[str, str]) -> Shown:
    return {
        "id": str(task["ID"]),
        "service": services[task["ServiceID"]],
        "node_id": str(task.get("NodeID") or ""),
        "slot": int(task.get("Slot") or 0),
        "state": str(task["Status"]["State"]),
        "container_id": str((task["Status"].get("ContainerStatus") or {}).get("ContainerID") or ""),
        "networks": [
            {"name": str(attachment["Network"]["Spec"]["Name"]), "address": str(attachment["Addresses"][0]).partition("/")[0]}
            for attachment in task.get("NetworksAttachments") or ()
            if attachment.get("Addresses")
        ],
    }


def _contents(family: Family, engine: Engine) -> list[Shown]:
    objects = [read_content(family, document) for document in engine.get(family.path) or ()]
    by_name = generations(item for item in objects if not item.name.startswith(OUR_CONFIGS))
    return [{"name": name, **show_content(family, by_name[name])} for name in sorted(by_name)]


def _stacks(engine: Engine) -> list[Shown]:
    specs = [service["Spec"] for service in engine.get("/services") or ()]
    labels_by_kind = {
        "services": {spec["Name"]: spec.get("Labels") for spec in specs},
        "networks": {network["Name"]: network.get("Labels") for network in _swarm_networks(engine)},
    }
    for family in (SECRET, CONFIG):
        labels_by_kind[family.plural] = {entry["name"]: entry.get("labels") for entry in _contents(family, engine)}
    stacks: dict[str, Shown] = {}
    for kind, labels in labels_by_kind.items():
        for name in sorted(labels):
            stack = (labels[name] or {}).get(STACK_LABEL)
            if stack:
                stacks.setdefault(stack, {each: [] for each in labels_by_kind})[kind].append(name)
    return [{"name": name, **stacks[name]} for name in sorted(stacks)]


READERS: Mapping[str, Callable[[Engine], Any]] = {
    "swarm": _swarm,
    "networks": _networks,
    "services": _services,
    "tasks": _tasks,
    "secrets": partial(_contents, SECRET),
    "configs": partial(_contents, CONFIG),
    "stacks": _stacks,
    "attachments": show_attachments,
}
"""Reads one part of the swarm from a live manager."""


def read_releases(engine: Engine, details: bool) -> Json:
    """Return the `kept` variables by stack and their `defaults`, those with which the `jobs` completed, and with `details` the `services`.

    The playbooks restart and rollback, and the option `keep_env`, must know this before their plan.
    """
    records = Records(engine, ServiceDocuments(engine))
    services = records.services.values()
    kept = {}
    defaults = {}
    jobs = {}
    for service in filter(stack_of, services):
        name = service["Spec"]["Name"]
        history = records.of_service(name)
        kept[stack_of(service)] = history.kept_values
        defaults[stack_of(service)] = history.kept_defaults
        # an update does not start a job with a schedule
        if is_job(service) and not schedule_of(service) and has_completed(read_service(service)):
            jobs[name] = history.state(name).values
    return {"kept": kept, "defaults": defaults, "jobs": jobs, "services": [_release(service) for service in services] if details else []}


def _release(service: Document) -> Json:
    spec = service["Spec"]
    files = Files(spec)
    return {
        "name": spec["Name"],
        "stack": stack_of(service),
        "is_job": is_job(service) or is_periodic(spec),
        "is_database": bool(files.databases or files.runs_server),
        "is_stopped": dig(spec, ("Mode", "Replicated", "Replicas")) == 0,
        "labels": read_service(service).values["labels"],
    }
