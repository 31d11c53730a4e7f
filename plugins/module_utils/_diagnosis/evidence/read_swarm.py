# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads the swarm as a manager lists it: its nodes, networks, services and tasks."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import asdict
from typing import Any

from ..._backups.restic.mounts import TEMPORARY_LABEL
from ..._base.core.credentials import without_credentials
from ..._base.core.errors import EngineError
from ..._base.core.item import STACK_LABEL, Item
from ..._base.core.sensitive import without_secrets
from ..._base.core.table import Document, dig
from ..._base.core.values import without_prefix
from ..._cluster.membership.model import instant
from ..._cluster.nodes.model import platform
from ..._cluster.nodes.read import list_nodes, show_node
from ..._networks.connectivity.untested_ports import MYSQL_PORTS
from ..._networks.definitions.capacity import Listing, capacity
from ..._networks.definitions.model import read_network, subnets_of
from ..._networks.definitions.pools import read_default_pools
from ..._networks.definitions.read_overlays import network_names
from ..._operations.job_timers.read_results import last_result
from ..._services.endpoints.stopped import IS_STOPPED, without_stops
from ..._services.http_checks.model import check_labels, collect_checks
from ..._services.jobs.reservations import leftovers
from ..._services.spec.auto_pin import has_auto_pin
from ..._services.spec.completion import completed_tasks
from ..._services.spec.dead_ports import dead_ports, without_bound
from ..._services.spec.local_data import ABANDON_LABEL, AWAITS_LABEL, DISPOSABLE_LABEL, HOLD_LABEL, STOPPED_LABEL, label_entries, local_data
from ..._services.spec.model import named_networks
from ..._services.spec.names import aliases_of
from ..._services.spec.placement import meets
from ..._services.spec.tasks import tasks_by_service
from .cluster import CURRENT, ENDED
from .read_engine import Shown, owner_labels
from .references import hosts_entries, references

RECENT_SECONDS = 3600.0
"""How old the error of a task can be."""
ERROR_LENGTH = 250
"""Of the beginning of an error, and of its end, which has the reason."""
RESTART_DELAY = 5e9
"""The default, in nanoseconds."""
DEFINITION = ("ContainerSpec", "Resources", "Placement")


def read_swarm(engine: Any, clock: float) -> Shown:
    """Return the swarm as this manager lists it."""
    info = engine.get("/info")["Swarm"]
    cluster: Document = info.get("Cluster") or {}
    services, tasks, nodes = (engine.get(path) or () for path in ("/services", "/tasks", "/nodes"))
    listed = engine.get("/networks") or ()
    networks = [network for network in listed if network.get("Scope") == "swarm"]
    configs = [network for network in listed if network.get("ConfigOnly")]
    names = {str(network["Id"]): str(network["Name"]) for network in networks}
    pools = read_default_pools(cluster)
    listing, items = Listing(services, tasks, nodes), list_nodes(engine)
    specs = {str(service["ID"]): service["Spec"] for service in services}
    own = tasks_by_service(tasks)
    completed = {task["ID"] for service in services for task in completed_tasks(service, own.get(service["ID"], ()))}
    results = {service["ID"]: last_result(service, clock, own.get(service["ID"], ()), nodes) for service in services}
    jobs = {service: result for service, result in results.items() if result}
    reservations = [asdict(leftover) for leftover in leftovers(items, tasks, specs)]
    # the result of a job with a schedule stands for its ended tasks
    tasks = [task for task in tasks if task.get("ServiceID") not in jobs or task["Status"]["State"] not in ENDED]
    shown_jobs = [{"result": asdict(result), "tasks": len(own.get(service, ()))} for service, result in jobs.items()]
    shown_nodes = [{**show_node(node), "os": platform(node)} for node in items]
    shown_networks = [_swarm_network(network, listing) for network in networks]
    shown_services = _services(engine, services, names, items)
    with_predefined = network_names(engine, networks, [service for service in services if dig(service, ("Endpoint", "Ports"))])
    for shown, service in zip(shown_services, services):
        dead = dead_ports(named_networks(service, with_predefined)["Spec"], [*configs, *networks])
        dead = without_bound(dead, own.get(service["ID"], ()))
        shown["dead_ports"] = [{**port._asdict(), "reason": reason, "fix": fix} for port, reason, fix in dead]
    shown_tasks = [
        {**_task(task, specs[task["ServiceID"]], clock), "completed": task["ID"] in completed}
        for task in _relevant(tasks, clock)
        if task.get("ServiceID") in specs
    ]
    return {
        "jobs": shown_jobs,
        "job_reservations": reservations,
        "data_path_port": int(cluster.get("DataPathPort") or 4789),
        "pools": list(pools.subnets),
        "subnet_size": pools.size,
        "history": dig(cluster, ("Spec", "Orchestration", "TaskHistoryRetentionLimit")),
        "root_certificate": dig(cluster, ("TLSInfo", "TrustRoot")),
        "root_rotation": bool(cluster.get("RootRotationInProgress")),
        "nodes": shown_nodes,
        "networks": shown_networks,
        "services": shown_services,
        "tasks": shown_tasks,
    }


def _swarm_network(document: Document, listing: Listing) -> Shown:
    network = read_network(document)
    return {
        "id": network.id,
        "name": network.name,
        "driver": str(document.get("Driver") or ""),
        "config_from": str(network.values["config_from"] or ""),
        "ingress": bool(document.get("Ingress")),
        "stack": str((document.get("Labels") or {}).get(STACK_LABEL) or ""),
        "encrypted": network.values["encrypted"],
        "mtu": network.values["mtu"],
        "vnis": list(network.values["vnis"]),
        "subnets": list(subnets_of(network)),
        "ipv6": bool(document.get("EnableIPv6")),
        "created": instant(str(document.get("Created") or "")) or 0.0,
        "capacity": capacity(network, listing),
    }


def _services(engine: Any, services: Sequence[Document], networks: Mapping[str, str], nodes: Sequence[Item]) -> list[Shown]:
    """Return the services, each with the names of those that it `refers_to`, and that its /etc/hosts `overrides`."""
    shown = [_service(document, networks, nodes) for document in services]
    names = set()
    for service in shown:
        names.add(service["name"].lower())
        names.update(alias.lower() for aliases in service["aliases"].values() for alias in aliases)
    configs = {}
    if any(dig(document, ("Spec", "TaskTemplate", "ContainerSpec", "Configs")) for document in services):
        # the list can be too large for one message of gRPC. The references only add to other evidence
        with suppress(EngineError):
            configs = {config["ID"]: config["Spec"].get("Data") or "" for config in engine.get("/configs") or ()}
    for service, document in zip(shown, services):
        service["refers_to"] = references(document["Spec"], configs, names)
        service["overrides"] = {name: address for name, address in hosts_entries(document["Spec"]).items() if name in names}
    return shown


def _service(document: Document, networks: Mapping[str, str], nodes: Sequence[Item]) -> Shown:
    """Describe a service. `failed_task` is the ID of the task that stopped its update, and `data` the targets of volumes with local data.

    `suitable` has the IDs of the nodes that meet its placement constraints, and is None without constraints. `unmet` are the
    constraints that no node meets.
    """
    spec: Document = document["Spec"]
    template: Document = spec.get("TaskTemplate") or {}
    endpoint: Document = document.get("Endpoint") or {}
    constraints = [str(constraint) for constraint in (template.get("Placement") or {}).get("Constraints") or ()]
    unmet = [constraint for constraint in constraints if not any(meets(constraint, node) for node in nodes)]
    suitable = None
    if constraints:
        suitable = [node.id for node in nodes if all(meets(constraint, node) for constraint in constraints)]
    aliases = aliases_of(spec, networks)
    labels = check_labels([document])
    vips = [without_prefix(vip["Addr"]) for vip in endpoint.get("VirtualIPs") or () if vip.get("Addr")]
    checks = [check.without_secrets() for check in collect_checks((), labels).by_name.values()]
    return {
        "name": str(spec["Name"]),
        "updated": instant(str(document.get("UpdatedAt") or "")) or 0.0,
        "updating": str((document.get("UpdateStatus") or {}).get("State") or ""),
        "labels": owner_labels(spec.get("Labels")),
        "failed_task": "".join(re.findall(r"of task (\w+)$", str(dig(document, ("UpdateStatus", "Message")) or ""))),
        "restart_delay": (template.get("RestartPolicy") or {}).get("Delay", RESTART_DELAY) / 1e9,
        "constraints": constraints,
        "unmet": unmet,
        "mode": next(iter(spec.get("Mode") or {"Replicated": {}})).lower(),
        "replicas": int(((spec.get("Mode") or {}).get("Replicated") or {}).get("Replicas") or 0),
        "networks": list(aliases),
        "aliases": aliases,
        "vips": vips,
        "has_check": bool(labels),
        "checks": checks,
        "held": HOLD_LABEL in (spec.get("Labels") or {}),
        "data": [volume.target for volume in local_data(spec) if volume.kind == "volume"],
        "abandoned": [*label_entries(spec, ABANDON_LABEL), *label_entries(spec, DISPOSABLE_LABEL)],
        "pinned_for_data": has_auto_pin(spec) and any(data.has_state for data in local_data(spec)),
        "restore": restore_labels(spec),
        "cutover": IS_STOPPED in without_stops(document),
        "restart": str((template.get("RestartPolicy") or {}).get("Condition") or "any"),
        "order": str((spec.get("UpdateConfig") or {}).get("Order") or ""),
        "suitable": suitable,
        "ports": [_port(port) for port in endpoint.get("Ports") or ()],
    }


def _port(port: Document) -> Shown:
    return {
        "protocol": str(port.get("Protocol") or "tcp"),
        "target": int(port.get("TargetPort") or 0),
        "published": int(port.get("PublishedPort") or 0),
        "mode": str(port.get("PublishMode") or "ingress"),
    }


def _relevant(tasks: Sequence[Document], clock: float) -> list[Document]:
    """Return the tasks that must run, those that have ended recently, and the last one of each slot, which can be why no other one runs."""
    last: dict[tuple[Any, Any], Document] = {}
    for task in sorted(tasks, key=lambda task: instant(str(task.get("CreatedAt") or "")) or 0.0):
        last[task.get("ServiceID"), task.get("Slot") or task.get("NodeID")] = task
    ids = {task["ID"] for task in last.values()}
    return [
        task
        for task in tasks
        if task.get("DesiredState") in CURRENT
        or task["ID"] in ids
        or (task["Status"]["State"] in ENDED and clock - (instant(str(task["Status"].get("Timestamp") or "")) or 0.0) < RECENT_SECONDS)
    ]


def _task(task: Document, service: Document, clock: float) -> Shown:
    """Describe a task. `age` is the seconds in its state. It is `outdated` if its service has changed since. `ports` are for TCP.

    Docker keeps a running task whose node meets the new constraints of its service. Such a task is `moved`, and not outdated.
    """
    changed = [key for key in DEFINITION if dig(task, ("Spec", key)) != dig(service, ("TaskTemplate", key))]
    moved = changed == ["Placement"] and task["Status"]["State"] == "running"
    status: Document = task["Status"]
    error = " ".join(without_credentials(without_secrets(str(status.get("Err") or ""))).split())
    if len(error) > 2 * ERROR_LENGTH:
        error = f"{error[:ERROR_LENGTH]} ... {error[-ERROR_LENGTH:]}"
    ports = (status.get("PortStatus") or {}).get("Ports") or ()
    # the doctor connects to these
    ports = [port for port in ports if port.get("TargetPort") not in MYSQL_PORTS]
    return {
        "id": str(task["ID"]),
        "service": str(service["Name"]),
        "outdated": bool(changed) and not moved,
        "moved": moved,
        "ports": sorted({int(port["PublishedPort"]) for port in ports if port.get("PublishedPort") and port.get("Protocol") == "tcp"}),
        "slot": int(task.get("Slot") or 0),
        "node": str(task.get("NodeID") or ""),
        "state": str(status["State"]),
        "wanted": str(task.get("DesiredState") or ""),
        "age": round(clock - (instant(str(status.get("Timestamp") or "")) or clock), 1),
        "error": error,
        "addresses": {
            str(attachment["Network"]["Spec"]["Name"]): without_prefix(attachment["Addresses"][0])
            for attachment in task.get("NetworksAttachments") or ()
            if attachment.get("Addresses")
        },
    }


def restore_labels(spec: Document) -> dict[str, str]:
    """Pick the labels with which a service is stopped, waits for its data, or is temporary."""
    labels = spec.get("Labels") or {}
    return {name: str(labels[name]) for name in (STOPPED_LABEL, AWAITS_LABEL, TEMPORARY_LABEL) if name in labels}
