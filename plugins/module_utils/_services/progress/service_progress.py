# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The progress of a service, its text for the user, and whether a wait for it continues."""

from __future__ import annotations

import math
from collections import Counter
from collections.abc import Container, Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace

from ..._base.core.errors import NotReady
from ..._base.core.item import Item
from ..._base.core.table import Document
from ..http_checks.health import Health
from ..secrets.use import IN_PROGRESS
from ..spec.model import is_job

STOPPED_UPDATES = frozenset({"paused", "rollback_paused"})
STARTS_WITHIN = 5.0
"""Seconds within which Docker starts an update that replaces tasks."""
LAST_SECONDS = 5.0
"""The default monitor time. Progress within it is not worth another run of the module."""
SHOWN_TASKS = 10
ATTEMPTS = 3
"""How often, and on how many nodes if there are that many, a task must be refused before the wait ends."""


@dataclass(frozen=True)
class Progress:
    """The progress of one service: its running and requested tasks, the state of its update, and the last error of a task.

    `running` counts only tasks of the newest spec. For a job, it counts the completed tasks, and `ended` is set if no more will.
    `stages` describes the tasks that start. `failed` is the number of slots (or nodes) with a failed task and no running one.
    `monitored` tasks run, but count only after at most `monitor_left` seconds. `waiting` has the state and the node of each task
    that starts. `exited` is the last task whose container has ended. `refused` has the node of each task that the Engine could
    not start, by ID. `nodes` is the number of nodes that are worth a try.

    `completed` tasks of a one-shot service count as running. `old` tasks of an earlier spec still run, and `moved` ones have an earlier
    placement. `tasks` has the slot of each task of the newest spec by ID, `active` the IDs of those that start or run, and `failures` of
    those that have ended. `repeats` is set if the wait has given up after that many failures. `closed` says which ports answer wrongly.
    `stalled` is set if tasks have failed for a long time, and `retries` if Docker still starts tasks of a job.
    """

    name: str
    running: int
    requested: int
    updating: str = ""
    failure: str = ""
    stages: tuple[str, ...] = ()
    failed: int = 0
    job: bool = False
    ended: bool = False
    monitored: int = 0
    monitor_left: float = 0
    waiting: tuple[str, ...] = ()
    exited: Document = field(default_factory=dict)
    refused: Mapping[str, str] = field(default_factory=dict)
    nodes: int = 0
    completed: int = 0
    old: int = 0
    moved: int = 0
    tasks: Mapping[str, str] = field(default_factory=dict)
    failures: frozenset[str] = frozenset()
    active: frozenset[str] = frozenset()
    repeats: int = 0
    failure_timeout: int = 0
    periodic: bool = False
    skipped: bool = False
    """Whether Docker has canceled the last run of a periodic job before its start."""
    canceled: bool = False
    """Whether tasks have failed, and only because Docker canceled their start."""
    closed: str = ""
    fails_check: bool = False
    """Whether `closed` is about a check of the user."""
    stalled: bool = False
    retries: bool = False
    stuck: bool = False
    """Whether a task waits for a pull that Docker does not repeat."""
    without_nodes: bool = False
    """Whether the release has left a global service without a node."""
    node_advice: str = ""
    """What the user can do, if each node on which the service may run is down or drained."""
    unplaced: bool = False
    """Whether Docker has found no node for a task."""
    is_trying: bool = False
    """Whether a node prepares or starts a task."""
    failed_before: bool = False
    """Whether the wait has given up because the service did not run before this run either."""
    starting: tuple[Document, ...] = ()
    """The tasks that have not passed their health check yet."""
    health: Health | None = None
    """The health check of one of them."""
    overruled: str = ""
    """What another client has done to the service during the wait, such as "removed it"."""

    @property
    def done(self) -> bool:
        """Whether all tasks run. If they do, an update that was stopped earlier does not matter."""
        return self.running == self.requested and self.updating not in IN_PROGRESS and not self.closed and not self.overruled

    @property
    def is_nearly_done(self) -> bool:
        """Whether all new tasks run, and only the last seconds of their monitor time are left."""
        if self.closed or self.old or self.stopped or self.failure:
            return False
        return 0 < self.running + self.monitored == self.requested and self.monitor_left <= LAST_SECONDS

    @property
    def stopped(self) -> bool:
        """Whether Docker has stopped the update or the job, or the tasks will never run for another reason."""
        return not self.done and (self.ended or self.updating in STOPPED_UPDATES)

    @property
    def is_failing(self) -> bool:
        """Whether tasks are missing because they fail, or have no node. The others only need time."""
        return not self.done and not self.job and bool(self.failed or self.unplaced or self.stopped) and not self.overruled

    @property
    def line(self) -> str:
        """The service on a terminal: "web 3/5 running, 1 starting (node2), 1 failed (node1: No such image: shop:2)"."""
        if self.overruled:
            return f"{self.name}: another client has {self.overruled}"
        parts = [f"{self.name} {self.running}/{self.requested} {self._state}", *self.stages, self._old]
        if self.failed and self.failure:
            parts.append(f"{self.failed} failed ({self.failure})")
        if self.health:
            parts.append(str(self.health))
        parts.append(self._update)
        if self.stalled and not self.ended:
            parts.append("no progress (set failure_timeout to end such a wait earlier)")
        return ", ".join(filter(None, [*parts, self.closed]))

    @property
    def _old(self) -> str:
        """Without this, "0/3 running" would read like an outage."""
        if not self.old or self.done:
            return ""
        return "1 old task still runs" if self.old == 1 else f"{self.old} old tasks still run"

    @property
    def _update(self) -> str:
        if self.updating in ("", "completed"):
            return ""
        return "update in progress" if self.updating == "updating" else f"update {self.updating}"

    @property
    def _state(self) -> str:
        return "completed" if self.job or 0 < self.completed == self.running else "running"

    @property
    def summary(self) -> str:
        """The state of the service without its cause."""
        if self.overruled:
            return f"service {self.name}: another client has {self.overruled}"
        text = f"service {self.name}: {self.running} of {self.requested} tasks {self._state}"
        return ", ".join(filter(None, [text, self._old, self._update]))

    def __str__(self) -> str:
        text = self.summary
        if self.closed:
            text += f", but {self.closed}"
        if self.monitored:
            text += f", {self.monitored} started and monitored for another {math.ceil(self.monitor_left)} s (update_config.monitor)"
        # the next attempt of a job that has failed is nothing to wait for
        waiting = () if self.job and self.ended else self.waiting
        text += "".join(f", {task}" for task in waiting[:SHOWN_TASKS])
        if len(waiting) > SHOWN_TASKS:
            text += f" and {len(waiting) - SHOWN_TASKS} more"
        if self.health:
            text += f", {self.health}"
        return f"{text} ({self.failure})" if self.failure else text


def unfinished(found: Sequence[Progress], updated: Container[str] | None = None) -> list[str]:
    """Describe the services that are not done. Raises NotReady with the errors of the tasks if Docker stopped an update or a job.

    A completed rollback is an error only for the services that this run has `updated` (None: all). Otherwise it can be an old one.
    The error waits for the other services: after it, those that are not done are rolled back.
    """
    stopped = [service for service in found if service.stopped or _rolled_back(service, updated)]
    left = [str(service) for service in found if not service.done or service in stopped]
    if not stopped or len(left) > len(stopped):
        return left
    ended = "The job failed" if all(service.job for service in stopped) else "The tasks cannot run"
    reason = ended if all(service.ended and not service.closed for service in stopped) else "The update failed"
    if any(service.overruled for service in stopped):
        reason = "The wait has ended"
    raise NotReady(f"{reason}: {'; '.join(left)}.")


def with_attempts(found: Progress, attempts: dict[str, dict[str, str]]) -> Progress:
    """Return the progress, `ended` if the tasks can never start. `attempts` collects the refused tasks of each service during one wait.

    Docker tries other nodes, and one of them can have the image. Tasks that were refused before the wait do not count: the cause can be
    gone, for example after the image was copied.
    """
    seen = attempts.setdefault(found.name, dict.fromkeys(found.refused, ""))
    seen.update({task: node for task, node in found.refused.items() if task not in seen})
    tried = Counter(node for node in seen.values() if node)
    hopeless = found.refused and len(tried) >= min(found.nodes, ATTEMPTS) and sum(tried.values()) >= ATTEMPTS * max(1, found.failed)
    return replace(found, ended=True) if hopeless else found


def not_started(services: Iterable[Item], since: Mapping[str, float | None], clock: float | None) -> list[str]:
    """Return the services whose update was applied a moment ago (`since`, on the clock of the Engine), but has not started.

    After a change of the placement, the old tasks look like new ones. Each update clears the status of the previous one
    (swarmkit: UpdateService). An update that replaces tasks sets its own status when it starts, in much less than STARTS_WITHIN.
    """
    waiting = [item for item in services if item.name in since and not is_job(item.document) and not item.document.get("UpdateStatus")]
    return [f"service {item.name}: the update has not started" for item in waiting if _just_now(since[item.name], clock)]


def _just_now(since: float | None, clock: float | None) -> bool:
    return since is not None and clock is not None and 0 <= clock - since < STARTS_WITHIN


def _rolled_back(found: Progress, updated: Container[str] | None) -> bool:
    return found.updating == "rollback_completed" and (updated is None or found.name in updated)
