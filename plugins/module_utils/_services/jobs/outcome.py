# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Decides from its tasks whether a run of a job has ended, and how."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from ..spec.schedule import TIMEOUT_LABEL, Service, last_run, timeout_of

Document = Mapping[str, Any]
FAILED_STATES = ("failed", "rejected", "orphaned", "shutdown")
LIVE_STATES = ("starting", "running")
"""If its image has a health check, a container can do all its work in the first."""
ERROR_LENGTH = 300


@dataclass(frozen=True)
class Outcome:
    """The end of a run. It has succeeded if `error` is empty."""

    error: str = ""


def judge_run(service: Service, tasks: Sequence[Document], nodes: Sequence[Document], now: float) -> Outcome | None:
    """Return the end of the current run, or None while it continues. `tasks` are all of the service."""
    if not service["Spec"]["Mode"]["ReplicatedJob"].get("TotalCompletions"):
        return Outcome("an update of the service has stopped it")
    iteration = _iteration(service.get("JobStatus") or {})
    own = sorted((task for task in tasks if _iteration(task) == iteration), key=lambda task: str(task.get("CreatedAt")))
    if any(task["Status"]["State"] == "complete" for task in own):
        return Outcome()
    by_id = {node["ID"]: node for node in nodes}
    failed = [task for task in own if task["Status"]["State"] in FAILED_STATES]
    if len(failed) > _retries(service):
        return Outcome(_describe(failed[-1], by_id))
    # Docker does not move the task of a job from a lost node
    if own and own[-1] not in failed and _is_down(by_id.get(own[-1].get("NodeID"))):
        return Outcome(f"its node {_hostname(by_id[own[-1]['NodeID']])} went down")
    if now > last_run(service).started + timeout_of(service):
        last = _describe((failed or own)[-1], by_id) if own else "no task"
        return Outcome(f"it was stopped after {timeout_of(service)} s, which the label {TIMEOUT_LABEL} sets ({last})")
    return None


def has_live_task(tasks: Sequence[Document], nodes: Sequence[Document]) -> bool:
    """Return whether a container of the job runs. After a timeout, it has its grace period to stop."""
    reachable = {node["ID"] for node in nodes if not _is_down(node)}
    return any(task["Status"]["State"] in LIVE_STATES and task.get("NodeID") in reachable for task in tasks)


def _iteration(document: Document) -> int:
    """Return the number of the update that a task or the status of a job belongs to. Go omits 0."""
    return int((document.get("JobIteration") or {}).get("Index") or 0)


def _retries(service: Service) -> float:
    policy = service["Spec"]["TaskTemplate"].get("RestartPolicy") or {}
    if policy.get("Condition") == "none":
        return 0
    return float(policy.get("MaxAttempts") or "inf")


def _is_down(node: Document | None) -> bool:
    return node is not None and node["Status"]["State"] == "down"


def _hostname(node: Document) -> str:
    return str((node.get("Description") or {}).get("Hostname") or node["ID"])


def _describe(task: Document, nodes: Mapping[str, Document]) -> str:
    status = task["Status"]
    text = " ".join(str(status.get("Err") or status["State"]).split())[:ERROR_LENGTH]
    node = nodes.get(task.get("NodeID", ""))
    return f"{_hostname(node)}: {text}" if node else text
