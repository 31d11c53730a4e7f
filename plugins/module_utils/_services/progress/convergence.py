# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Whether the tasks of services run as defined, from the task list of the swarm."""

from __future__ import annotations

from collections import Counter
from collections.abc import Container, Iterable, Mapping, Sequence
from typing import Any

from ..._base.core.table import Document
from ..._cluster.membership.model import instant
from ..http_checks.health import health_check
from ..secrets.use import IN_PROGRESS
from ..spec.completion import completed_tasks, is_periodic
from ..spec.model import DEFAULT_UPDATE, SECOND, is_job
from ..spec.suspended_ports import mesh_ports
from ..spec.tasks import (
    FAILED_STATES,
    created,
    error_of,
    has_failed,
    ingress_networks,
    is_global,
    is_running,
    is_stuck_in_pull,
    last_created,
    moved_tasks,
    of_iteration,
    of_template,
    slot,
    slots,
    was_canceled,
)
from .service_progress import STARTS_WITHIN, Progress

ENDED_STATES = FAILED_STATES | {"complete", "shutdown", "remove"}
LONG_DELAY = 300 * SECOND
"""A run does not wait for the next attempt of a periodic job with such a delay."""
START_FAILED = "starting container failed"
"""How the error of a task begins whose container exists, and whose program has not run (moby: controller.Start)."""
_ENDLESS = "; Docker restarts the job without end, in spite of its restart_policy. To stop it, change or remove the job"
_STAGES = {
    **dict.fromkeys(("new", "allocated", "pending"), "pending"),
    **dict.fromkeys(("assigned", "accepted", "preparing"), "preparing"),
    **dict.fromkeys(("ready", "starting"), "starting"),
    "running": "started",
}
_DESIRED_STATES = ("ready", "running", "complete")


def progress(
    service: Document,
    tasks: Sequence[Document],
    node_names: Mapping[str, str],
    mesh: str | None = None,
    clock: float | None = None,
    eligible_nodes: int = 0,
    paused: Container[str] = (),
) -> Progress:
    """Return the progress of one service from its document (GET /services?status=true) and its tasks (GET /tasks).

    A task counts if it runs, should run, and is not an old one, which still runs right after an update. With `clock` (the Engine's seconds
    since 1970), it counts only after the monitor time. `mesh` is the ID of the ingress network (see `_newest`). A global service gets its
    tasks on the `eligible_nodes` some time after its creation. Old tasks on `paused` nodes (IDs) are not waited for.
    """
    if is_job(service):
        return _job_progress(service, tasks, node_names, clock, eligible_nodes)
    newest = _newest(service, tasks, mesh)
    completed = completed_tasks(service, tasks)
    up = [task for task in newest if is_running(task)]
    left = [0 if _health_check_decides(service) else _monitor_left(task, service, clock) for task in up]
    running = [task for task, seconds in zip(up, left) if not seconds] + completed
    old_on_paused_nodes = sum(task not in newest for task in tasks_on_paused_nodes(service, tasks, paused))
    requested = _requested(service, old_on_paused_nodes, eligible_nodes)
    updating = str((service.get("UpdateStatus") or {}).get("State") or "")
    if updating == "rollback_started" and 0 < len(running) == requested and _has_only_new_tasks(service, tasks):
        updating = "rollback_completed"
    ends = _ends(service, tasks if updating.startswith("rollback") else newest, completed)
    stuck = _has_stuck_task(newest, clock)
    given_up = updating not in IN_PROGRESS and (_given_up(service, newest, running, clock) or _retries_late(service, newest))
    all_run = running and len(running) == requested and "rollback" not in updating
    not_running = [task for task in newest if task not in running]
    ended_slots = slots(service, (task for task in ends if task in newest))
    return Progress(
        name=str(service["Spec"]["Name"]),
        running=len(running),
        requested=requested,
        updating=updating,
        failure="" if all_run else _last_failure(ends, newest, node_names),
        stages=_stages(not_running, node_names),
        failed=len(ended_slots - slots(service, running)),
        monitored=len(up) + len(completed) - len(running),
        monitor_left=max(left, default=0),
        ended=len(running) < requested and (stuck or given_up),
        stuck=stuck,
        completed=len(completed),
        skipped=any(map(has_failed, completed)),
        canceled=_only_canceled(service, ends, newest),
        periodic=is_periodic(service["Spec"]),
        moved=len(moved_tasks(service, tasks)),
        old=sum(1 for task in tasks if is_running(task) and task not in up),
        **_attempts(service, newest, ends, node_names, eligible_nodes),
    )


def _only_canceled(service: Document, ends: Sequence[Document], newest: Sequence[Document]) -> bool:
    """Return whether tasks of the last update or rollback have failed, and only because Docker canceled their start."""
    status = service.get("UpdateStatus") or {}
    began = instant(str(status.get("StartedAt") or "")) or 0
    recent = [task for task in ends if created(task) >= began - STARTS_WITHIN]
    if status.get("State") == "rollback_paused":
        # the others are the reason for the rollback
        recent = [task for task in recent if task in newest]
    return bool(recent) and all(map(was_canceled, recent))


def _has_only_new_tasks(service: Document, tasks: Sequence[Document]) -> bool:
    """Return whether a global service got all its tasks since its rollback began. If it had none, Docker never ends it."""
    began = instant(str(service["UpdateStatus"].get("StartedAt") or ""))
    return is_global(service) and began is not None and all(created(task) >= began for task in tasks if is_running(task))


def _requested(service: Document, remaining: int, eligible_nodes: int) -> int:
    status: Document = service.get("ServiceStatus") or {}
    return max(int(status.get("DesiredTasks") or 0) - remaining, eligible_nodes if is_global(service) else 0)


def _attempts(
    service: Document, own: Sequence[Document], ends: Sequence[Document], node_names: Mapping[str, str], nodes: int
) -> dict[str, Any]:
    """Return the fields of Progress about single tasks. `own` are the tasks of the newest spec, `ends` those that can explain a failure."""
    refused = [task for task in own if _refused(task)]
    started = [task for task in own if task["Status"]["State"] in ("running", "complete")]
    started_slots = slots(service, started)
    refused = [task for task in refused if slot(service, task) not in started_slots]
    if is_global(service) or any(map(_start_has_failed, refused)):
        nodes = 1
    elif started:
        # Docker moves a rejected task, and a node has what it needs
        refused = []
    last = last_created(ends)
    waiting = [task for task in own if _stage(task) not in ("", "started")]
    waiting.sort(key=lambda task: int(task.get("Slot") or 0))
    has_exited = last and last["Status"]["State"] in ("failed", "complete") and not _refused(last)
    refusing_nodes = {str(task.get("ID")): str(task.get("NodeID")) for task in refused}
    active_ids = frozenset(str(task.get("ID")) for task in own if _stage(task))
    ended_ids = frozenset(str(task.get("ID")) for task in ends)
    tasks = {str(task.get("ID")): slot(service, task) for task in own}
    return {
        "waiting": tuple(_waiting(task, node_names) for task in waiting),
        "starting": tuple(filter(is_starting, own)),
        "unplaced": any(map(has_no_node, own)),
        "is_trying": any(task["DesiredState"] == "running" and _stage(task) in ("preparing", "starting") for task in own),
        "exited": last if has_exited else {},
        "refused": refusing_nodes,
        "nodes": nodes,
        "tasks": tasks,
        "active": active_ids,
        "failures": ended_ids & frozenset(tasks),
    }


def _has_stuck_task(tasks: Sequence[Document], clock: float | None) -> bool:
    """Return whether a task waits for a failed pull, and no other task on its node still pulls the image."""
    preparing = [task for task in tasks if _stage(task) == "preparing"]
    pulling = {task.get("NodeID") for task in preparing if not task["Status"].get("Err")}
    return any(is_stuck_in_pull(task, clock) and task.get("NodeID") not in pulling for task in preparing)


def _refused(task: Document) -> bool:
    """Return whether the Engine could not prepare or start the container of a task."""
    return _start_has_failed(task) or (task["Status"]["State"] == "rejected" and not was_canceled(task))


def _start_has_failed(task: Document) -> bool:
    return has_failed(task) and str(task["Status"].get("Err")).startswith(START_FAILED)


def _waiting(task: Document, node_names: Mapping[str, str]) -> str:
    """Describe the state and the node of a task: "task 2 preparing on node3"."""
    node = f"on {node_names.get(str(task['NodeID']), 'a removed node')}" if task.get("NodeID") else "without a node"
    return " ".join(filter(None, ("task", str(task.get("Slot") or ""), task["Status"]["State"], node)))


def _given_up(service: Document, tasks: Sequence[Document], running: Sequence[Document], clock: float | None) -> bool:
    """Return whether tasks have ended that the restart policy does not replace.

    Docker shuts a task down and creates the next one in one transaction. After an update of the service, it tries again.
    """
    policy = service["Spec"]["TaskTemplate"].get("RestartPolicy") or {}
    limited = policy.get("Condition") in ("none", "on-failure") or (policy.get("MaxAttempts") and not policy.get("Window"))
    changed = instant(str(service.get("UpdatedAt") or ""))
    if not limited or clock is None or changed is None or clock - changed < STARTS_WITHIN:
        return False
    others = [task for task in tasks if slot(service, task) not in slots(service, running)]
    return bool(others) and all(task.get("DesiredState") == "shutdown" and task["Status"]["State"] in ENDED_STATES for task in others)


def _retries_late(service: Document, tasks: Sequence[Document]) -> bool:
    """Return whether a periodic job has failed, and all its next tasks wait for a long delay."""
    spec = service["Spec"]
    if not is_periodic(spec) or spec["TaskTemplate"]["RestartPolicy"]["Delay"] < LONG_DELAY:
        return False
    return any(map(has_failed, tasks)) and not any(task["DesiredState"] == "running" for task in tasks)


def _newest(service: Document, tasks: Sequence[Document], mesh: str | None) -> list[Document]:
    """Return the tasks with the newest template of the service.

    Tasks do not show their published ports. So if `mesh` is given, the ID of the ingress network, a task must be on this network if the
    service publishes ports through it, and not on it otherwise.
    """
    needed = {mesh} if mesh_ports(service["Spec"].get("EndpointSpec")) else set()
    return [task for task in of_template(service, tasks) if mesh is None or ingress_networks(task) == needed]


def tasks_on_paused_nodes(service: Document, tasks: Sequence[Document], paused: Container[str]) -> list[Document]:
    """Return the tasks of a global service on `paused` nodes.

    Docker replaces them only when the node is active (swarmkit: reconcileServices).
    """
    candidates = tasks if is_global(service) else ()
    return [task for task in candidates if task.get("NodeID") in paused and task.get("DesiredState") == "running"]


def _job_progress(
    service: Document, tasks: Sequence[Document], node_names: Mapping[str, str], clock: float | None, eligible_nodes: int
) -> Progress:
    """Return the progress of a job: the tasks of its newest iteration (JobStatus.JobIteration). Each update starts a new iteration.

    Docker replaces a permanently failed task only when another task of the job ends. So the job has ended if no task is active and none
    was a moment ago, or if a slot has failed more often than the restart policy allows, since Docker would restart it without end.
    DesiredTasks does not help: it does not count failed tasks of a global job, and of a replicated job only the concurrent ones.
    """
    job = (service["Spec"].get("Mode") or {}).get("ReplicatedJob")
    own = of_iteration(service, tasks)
    completed = slots(service, completed_tasks(service, tasks))
    ends = _ends(service, own, ())
    active = [task for task in own if task["Status"]["State"] not in ENDED_STATES]
    failed = slots(service, filter(has_failed, own)) - completed - slots(service, active)
    endless = _beyond_policy(service, filter(has_failed, own)) - completed
    stuck = _has_stuck_task(own, clock)
    requested = max(eligible_nodes, len(slots(service, own)))
    if job is not None:
        requested = next((int(job[key]) for key in ("TotalCompletions", "MaxConcurrent") if job.get(key) is not None), 1)
    failure = ""
    if len(completed) != requested:
        failure = _last_failure(ends, own, node_names)
        if endless:
            failure += _ENDLESS
    retries = bool(active or endless) or any(has_failed(task) and task.get("DesiredState") == "complete" for task in own)
    ended = stuck or bool(endless)
    if not ended and failed and not active:
        ended = not any(_monitor_left(task, service, clock) for task in own)
    return Progress(
        name=str(service["Spec"]["Name"]),
        running=len(completed),
        requested=requested,
        failure=failure,
        stages=_stages(active, node_names),
        failed=len(failed),
        job=True,
        retries=retries,
        ended=ended,
        stuck=stuck,
        **_attempts(service, own, ends, node_names, eligible_nodes),
    )


def _beyond_policy(service: Document, failures: Iterable[Document]) -> set[str]:
    """Return the slots of a job that have failed more often than its restart policy allows. Empty if it has no limit, or a window."""
    policy = service["Spec"]["TaskTemplate"].get("RestartPolicy") or {}
    attempts, window = int(policy.get("MaxAttempts") or 0), int(policy.get("Window") or 0)
    if policy.get("Condition") == "none":
        attempts = 0
    elif not attempts or window:
        return set()
    failed = Counter(slot(service, task) for task in failures)
    return {failed_slot for failed_slot, count in failed.items() if count > 1 + attempts}


def _health_check_decides(service: Document) -> bool:
    """Return whether a service is new and has a health check, which its running tasks have passed.

    A monitor time of its own still counts.
    """
    spec = service["Spec"]
    monitor = (spec.get("UpdateConfig") or {}).get("Monitor") or DEFAULT_UPDATE["Monitor"]
    return "PreviousSpec" not in service and monitor == DEFAULT_UPDATE["Monitor"] and bool(health_check(spec["TaskTemplate"]))


def _monitor_left(task: Document, service: Document, clock: float | None) -> float:
    """Return how many more seconds an update would monitor a task (UpdateConfig.Monitor), because it can fail soon after its start.

    Docker does this only in updates. The clocks of two managers can differ, so a task from the future is not monitored.
    """
    since = instant(str(task.get("UpdatedAt") or ""))
    if clock is None or since is None:
        return 0
    monitor = (service["Spec"].get("UpdateConfig") or {}).get("Monitor")
    age = clock - since
    if age < 0:
        return 0
    nanoseconds = DEFAULT_UPDATE["Monitor"] if monitor is None else int(monitor)
    return max(0, nanoseconds / SECOND - age)


def has_no_node(task: Document) -> bool:
    """Return whether the scheduler has found no suitable node for a task."""
    return task["DesiredState"] == "running" and task["Status"]["State"] == "pending" and bool(task["Status"].get("Err"))


def is_starting(task: Document) -> bool:
    """Return whether the container of a task runs, and Docker waits for its health check."""
    return bool(task["Status"]["State"] == "starting" and task.get("DesiredState") == "running")


def _stage(task: Document) -> str:
    """Return the stage of a task; empty if it ended, or must end."""
    return _STAGES.get(task["Status"]["State"], "") if task.get("DesiredState") in _DESIRED_STATES else ""


def _stages(tasks: Sequence[Document], node_names: Mapping[str, str]) -> tuple[str, ...]:
    """Describe the tasks that start, in the order of their stages: "1 starting (node2)"."""
    texts = []
    for stage in dict.fromkeys(_STAGES.values()):
        members = [task for task in tasks if _stage(task) == stage]
        nodes = sorted({node_names.get(str(task["NodeID"]), "removed node") for task in members if task.get("NodeID")})
        if members:
            where = f" ({', '.join(nodes)})" if nodes else ""
            texts.append(f"{len(members)} {stage}{where}")
    return tuple(texts)


def _ends(service: Document, tasks: Sequence[Document], completed: Sequence[Document]) -> list[Document]:
    """Return the tasks that have ended although they should run. Those from before the current update say nothing about it."""
    status = service.get("UpdateStatus") or {}
    since = instant(str(status.get("StartedAt") or "")) if status.get("State") in ("updating", "paused") else None
    exits = () if is_job(service) or is_periodic(service["Spec"]) else ("complete",)
    ended = [task for task in tasks if (has_failed(task) or task["Status"]["State"] in exits) and task not in completed]
    return [task for task in ended if created(task) >= (since or 0) - STARTS_WITHIN]


def _last_failure(ends: Sequence[Document], tasks: Sequence[Document], node_names: Mapping[str, str]) -> str:
    """Return the error of the newest task that has ended, or that waits with an error."""
    waiting = [task for task in tasks if task["Status"].get("Err") and task["Status"]["State"] not in ENDED_STATES]
    last = last_created([*ends, *waiting])
    return error_of(last, node_names) if last else ""
