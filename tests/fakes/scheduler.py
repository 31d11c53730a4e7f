# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The scheduler of the fake Engine: which slots a service has, which node a task gets, and which tasks are replaced.

`update_at_once` applies these decisions in one step, and the orchestrator of the month applies them as its clock runs. Nothing here
uses the collection, so that a mistake in its rules for placement does not repeat in the tests.
"""

import ipaddress
import re
from collections import Counter
from collections.abc import Callable
from typing import TYPE_CHECKING, Any

from . import documents

if TYPE_CHECKING:
    from .engine import FakeEngine, Swarm

Json = dict[str, Any]
CONSTRAINT = re.compile(r"\s*(\S+?)\s*([=!]=)\s*(.+?)\s*")


def meets(node: Json, template: Json) -> bool:
    """Whether a node meets all constraints. Case matters only in the name of a label."""
    for text in (template.get("Placement") or {}).get("Constraints") or ():
        key, operator, value = CONSTRAINT.fullmatch(text).groups()
        if _has_value(node, key, value) != (operator == "=="):
            return False
    return True


def _has_value(node: Json, key: str, value: str) -> bool:
    if key.lower() == "node.ip":
        return ipaddress.ip_address(node["Status"]["Addr"]) in ipaddress.ip_network(value, strict=False)
    description = node["Description"]
    for prefix, holder in (("node.labels.", node["Spec"]), ("engine.labels.", description["Engine"])):
        if key.lower().startswith(prefix):
            return (holder.get("Labels") or {}).get(key[len(prefix) :], "").lower() == value.lower()
    values = {"node.id": node["ID"], "node.hostname": description["Hostname"], "node.role": node["Spec"]["Role"]}
    values |= {"node.platform.os": description["Platform"]["OS"], "node.platform.arch": description["Platform"]["Architecture"]}
    return values[key.lower()].lower() == value.lower()


def available_nodes(swarm: Swarm) -> list[Json]:
    """The nodes that take new tasks."""
    return [node for node in swarm.nodes.values() if node["Spec"]["Availability"] == "active" and node["Status"]["State"] == "ready"]


def suitable_nodes(swarm: Swarm, template: Json) -> list[str]:
    return [node["ID"] for node in available_nodes(swarm) if meets(node, template)]


def choose_node(swarm: Swarm, template: Json, load: Callable[[str], Any], prefers_last: bool = True) -> str:
    """The suitable node with the least `load`, or "" if there is none.

    Docker takes any of several equal nodes. The last one is seldom a manager, so it is the one that the collection knows least about.
    """
    nodes = suitable_nodes(swarm, template)
    return min(reversed(nodes) if prefers_last else nodes, key=load, default="")


def slots(service: Json, tasks: list[Json]) -> list[int]:
    """The slots of a replicated service with these tasks. If it has too many, Docker keeps those in which a task runs."""
    replicas = service["Spec"]["Mode"]["Replicated"]["Replicas"]
    used = {task["Slot"] for task in tasks}
    running = {task["Slot"] for task in tasks if task["Status"]["State"] == "running"}
    free = set(range(1, replicas + 1)) - used
    return sorted([*sorted(running), *sorted(used - running), *sorted(free)][:replicas])


def places(swarm: Swarm, service: Json, tasks: list[Json]) -> list[tuple[int, str]]:
    """Where a service needs a task: in a slot on any node, or in the slot 0 of a certain node."""
    mode = service["Spec"]["Mode"]
    if "Replicated" in mode:
        return [(slot, "") for slot in slots(service, tasks)]
    if "ReplicatedJob" in mode:
        return [(slot, "") for slot in range(min(mode["ReplicatedJob"]["MaxConcurrent"], mode["ReplicatedJob"]["TotalCompletions"]))]
    return [(0, node_id) for node_id in suitable_nodes(swarm, service["Spec"]["TaskTemplate"])]


def next_of_job(service: Json, tasks: list[Json]) -> list[tuple[int, str]]:
    """The slots and nodes of the tasks that a replicated job can start now.

    The slot of a failed task is not used again. A real swarm does that when another task ends.
    """
    job = service["Spec"]["Mode"].get("ReplicatedJob")
    if not job:
        return []
    own = documents.tasks_of(service, tasks)
    free = job["MaxConcurrent"] - len([task for task in own if task["Status"]["State"] != "complete"])
    return [(slot, own[0]["NodeID"]) for slot in range(len(own), min(len(own) + free, job["TotalCompletions"]))] if own else []


def has_template(task: Json, service: Json) -> bool:
    """Whether a task differs from its service at most in the placement."""
    template = service["Spec"]["TaskTemplate"]
    spec = {key: value for key, value in task["Spec"].items() if key != "Placement"}
    if "Placement" in template:
        spec["Placement"] = template["Placement"]
    return documents.fits({**task, "Spec": spec}, service)


def is_outdated(swarm: Swarm, task: Json, service: Json) -> bool:
    """Whether an update replaces a task. A change of the placement alone spares it if its node still suits (swarmkit: IsTaskDirty)."""
    if documents.fits(task, service):
        return False
    node = swarm.nodes.get(task["NodeID"])
    return not (node and meets(node, service["Spec"]["TaskTemplate"]) and has_template(task, service))


def is_evacuated(node: Json) -> bool:
    """Whether the tasks of a node are replaced on others."""
    return node["Status"]["State"] == "down" or node["Spec"]["Availability"] == "drain"


def starts_first(service: Json, is_rollback: bool) -> bool:
    """Whether an old task runs until its replacement does."""
    return (service["Spec"].get("RollbackConfig" if is_rollback else "UpdateConfig") or {}).get("Order") == "start-first"


def current_tasks(swarm: Swarm, service: Json) -> list[Json]:
    """The tasks of a service that are meant to run, now or after the delay of a restart."""
    return [task for task in swarm.tasks if task["ServiceID"] == service["ID"] and task["DesiredState"] in ("running", "ready")]


def update_at_once(engine: FakeEngine, service: Json) -> None:
    """Start all missing tasks of a service, and stop all that cannot stay. A task without a suitable node is pending."""
    swarm, template = engine.managed(), service["Spec"]["TaskTemplate"]
    old = current_tasks(swarm, service)
    missing = places(swarm, service, old)
    kept = []
    for task in old:
        place = (task["Slot"], "") if "Slot" in task else (0, task["NodeID"])
        if place in missing and _can_stay(swarm, task, service):
            missing.remove(place)
            kept.append(task)
        else:
            task["DesiredState"] = "shutdown"
            swarm.stopping.append((swarm.now + engine.delays.task_stop, task))
    if _forgets_tasks(engine, service):
        swarm.tasks = [task for task in swarm.tasks if task["ServiceID"] != service["ID"]]

    is_rollback = service.get("UpdateStatus", {}).get("State", "").startswith("rollback")
    occupied = Counter(task["NodeID"] for task in (old if starts_first(service, is_rollback) else kept))
    for slot, own_node in missing:
        node_id = own_node or choose_node(swarm, template, lambda node: occupied[node] if engine.spreads else 0, engine.prefers_last_node)
        task = swarm.begin(service, slot, node_id)
        if node_id:
            engine.on_placed(task, service, occupied[node_id])
        occupied[node_id] += 1
    swarm.end_tasks()


def _can_stay(swarm: Swarm, task: Json, service: Json) -> bool:
    node = swarm.nodes.get(task["NodeID"])
    if node is None or is_evacuated(node) or not meets(node, service["Spec"]["TaskTemplate"]):
        return False
    return not is_outdated(swarm, task, service)


def _forgets_tasks(engine: FakeEngine, service: Json) -> bool:
    """Docker deletes these tasks a moment after the update, so a client can find them or not."""
    if documents.is_job(service["Spec"]):
        return engine.forgets_earlier_jobs
    return engine.forgets_stopped_services and service["Spec"]["Mode"].get("Replicated", {}).get("Replicas") == 0
