# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the entries of GET /tasks say about single tasks."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from typing import Any

from ..._base.core.table import Document, dig
from ..._cluster.membership.model import instant
from ..http_checks.health import health_check
from .schedule import schedule_of

FAILED_STATES = frozenset({"failed", "rejected", "orphaned"})
UNREACHED_REGISTRY = r'failed to do request|(?:Get|Head) "https?://[^"]+": (?:dial|net/http|context deadline)'
"""The error of a pull that has no answer of its registry, with the image store of containerd and with the older one."""
PULL_GRACE = 20
"""Seconds in which the pull of another task can still bring the image to the node."""


def is_running(task: Document) -> bool:
    """Return whether a task runs, is healthy, and should run."""
    return bool(task.get("DesiredState") == task["Status"]["State"] == "running")


def has_failed(task: Document) -> bool:
    return task["Status"]["State"] in FAILED_STATES


def was_canceled(task: Document) -> bool:
    """Return whether Engine 29 has rejected the new task of an update, because the old one stopped while it created the container."""
    return bool(task["Status"]["State"] == "rejected" and "context canceled" in str(task["Status"].get("Err")))


def is_stuck_in_pull(task: Document, clock: float | None) -> bool:
    """Return whether a task waits for a pull that has failed.

    Engine 29 takes a timeout or an error of DNS for temporary, but only repeats the error and not the pull (moby: controller.Prepare).
    So the task neither starts nor fails, and Docker neither pauses its update nor rolls it back.
    """
    status = task["Status"]
    if status["State"] != "preparing" or not re.search(UNREACHED_REGISTRY, str(status.get("Err") or "")):
        return False
    # each repetition changes UpdatedAt
    return clock is not None and clock - created(task) >= PULL_GRACE


def created(task: Document) -> float:
    """Return when the leader created a task. The time of its status is from the clock of its node, and changes when it is shut down."""
    return instant(str(task.get("CreatedAt") or "")) or 0.0


def last_created(tasks: Iterable[Document]) -> Document:
    """Return the newest of the tasks; empty if there is none."""
    return max(tasks, key=lambda task: (created(task), str(task["Status"].get("Timestamp"))), default={})


def is_global(service: Document) -> bool:
    return bool({"Global", "GlobalJob"} & set(service["Spec"].get("Mode") or {}))


def slot(service: Document, task: Document) -> str:
    """Return the slot of a task, or its node for a global service. The slots of jobs begin with 0, which Go omits."""
    return str(task.get("NodeID" if is_global(service) else "Slot") or "")


def slots(service: Document, tasks: Iterable[Document]) -> set[str]:
    return {slot(service, task) for task in tasks}


def of_iteration(service: Document, tasks: Iterable[Document]) -> list[Document]:
    """Return the tasks of the newest iteration of a job. Each update starts one. Go omits the number of the first, 0.

    The tasks of a job with a schedule belong to its timers, so no deploy waits for them.
    """
    if schedule_of(service):
        return []
    newest = dig(service, ("JobStatus", "JobIteration", "Index")) or 0
    return [task for task in tasks if (dig(task, ("JobIteration", "Index")) or 0) == newest]


def of_template(service: Document, tasks: Iterable[Document]) -> list[Document]:
    """Return the tasks with the newest template of the service.

    A change of the placement replaces no suitable task (swarmkit: IsTaskDirty).
    """
    template = _comparable(service["Spec"]["TaskTemplate"])
    return [task for task in tasks if _comparable(task["Spec"]) == template]


def same_template(spec: Document, other: Document) -> bool:
    """Return whether an update from one spec of a service to the other keeps its tasks."""
    return _comparable(spec["TaskTemplate"]) == _comparable(other["TaskTemplate"])


def moved_tasks(service: Document, tasks: Iterable[Document]) -> list[Document]:
    """Return the running tasks that differ from their service only in the placement, as after a move."""
    placement = service["Spec"]["TaskTemplate"].get("Placement")
    return of_template(service, [task for task in tasks if is_running(task) and task["Spec"].get("Placement") != placement])


def ingress_networks(task: Document) -> set[str]:
    """Return the IDs of the ingress networks of a task."""
    networks = [attachment["Network"] for attachment in task.get("NetworksAttachments") or ()]
    return {str(network["ID"]) for network in networks if (network.get("Spec") or {}).get("Ingress")}


def stays_ended(template: Document) -> bool:
    """Return whether Docker starts no new task after one has exited with 0."""
    return dig(template, ("RestartPolicy", "Condition")) in ("none", "on-failure")


def error_of(task: Document, node_names: Mapping[str, str]) -> str:
    """Return why a task has ended or waits, with its node: "node2: No such image: shop:2"."""
    status = task["Status"]
    node = node_names.get(str(task.get("NodeID") or ""))
    code = (status.get("ContainerStatus") or {}).get("ExitCode")
    error = str(status.get("Err") or status.get("Message"))
    if status["State"] == "complete" and not status.get("Err"):
        # a program that handles SIGTERM exits with 0 when Docker stops it as unhealthy, and the task has no error
        error = "exit code 0" + (", or stopped as unhealthy" if health_check(task["Spec"]) else "")
        error += ", and restart_policy starts no new task" if stays_ended(task["Spec"]) else ""
    elif code and f"({code})" not in error:
        error += f", exit code {code}"
    return f"{node}: {error}" if node else error


def _comparable(template: Document) -> dict[str, Any]:
    """Return the parts of a task's spec that decide whether it is replaced, without empty values."""
    kept = {key: value for key, value in template.items() if key not in ("Placement", "Networks", "Runtime")}
    networks = {
        str(network.get("Target")): (sorted(network.get("Aliases") or ()), dict(network.get("DriverOpts") or {}))
        for network in template.get("Networks") or ()
    }
    return {"networks": networks, **_filled(kept)}


def _filled(value: Any) -> Any:
    if isinstance(value, Mapping):
        filled = {key: _filled(inner) for key, inner in value.items()}
        return {key: inner for key, inner in filled.items() if inner not in (None, "", 0, [], {})}
    return value


def tasks_by_service(tasks: Iterable[Document]) -> dict[str, list[Document]]:
    """Return the tasks of each service, by the ID of the service."""
    found: dict[str, list[Document]] = {}
    for task in tasks:
        found.setdefault(str(task.get("ServiceID")), []).append(task)
    return found
