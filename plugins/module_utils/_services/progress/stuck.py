# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Whether an update or a start is stuck. Docker has no timeout for a task that never starts, so it waits without end and error."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace

from ..._base.core.plan import Step
from ..._base.core.table import Document, dig
from ..._cluster.membership.model import instant
from ..spec.local_data import written_data
from ..spec.model import DEFAULT_UPDATE, SECOND, is_job
from ..spec.tasks import created, is_running, of_template
from .convergence import has_no_node, is_starting

START_SECONDS = 20
"""How long the next task can take to start, in addition to the pauses of the update."""
DEFAULT_GRACE_PERIOD = 10 * SECOND


def is_stuck(service: Document, tasks: Sequence[Document], clock: float | None) -> bool:
    """Return whether the update of a service makes no progress. `clock` is the time of the Engine."""
    spec, status = service["Spec"], service["UpdateStatus"]
    new_tasks = of_template(service, tasks)
    # An old task that stops can still free its port or its memory. A new update would not wait for it.
    stopping = any(task["DesiredState"] == "shutdown" and task["Status"]["State"] == "running" for task in tasks)
    if not stopping and any(map(has_no_node, new_tasks)):
        return True
    started = instant(str(status.get("StartedAt") or ""))
    if clock is None or started is None:
        return False
    settings = spec.get("UpdateConfig" if status["State"] == "updating" else "RollbackConfig") or {}
    starts = [instant(str(task.get("UpdatedAt") or "")) or created(task) for task in new_tasks if is_running(task)]
    pauses = DEFAULT_UPDATE["Monitor"]
    # Docker makes its pauses only after a task has started
    if starts:
        pauses = (settings.get("Delay") or 0) + (settings.get("Monitor") or pauses)
    if stopping:
        pauses += dig(spec, ("TaskTemplate", "ContainerSpec", "StopGracePeriod")) or DEFAULT_GRACE_PERIOD
    return bool(clock - max([started, *starts]) >= START_SECONDS + pauses / SECOND)


def is_overdue(service: Document, tasks: Sequence[Document], clock: float | None, wait_timeout: float) -> bool:
    """Return whether a service gets new tasks, because none has become healthy in the time that a run waits.

    A program can try something only at its start, such as the order of a certificate. One with data can be in a long recovery.
    """
    if clock is None or is_job(service) or written_data(service["Spec"]):
        return False
    newest = of_template(service, tasks)
    starts = [instant(str(task.get("UpdatedAt") or "")) or created(task) for task in newest if is_starting(task)]
    if not starts or any(map(is_running, newest)):
        return False
    return 0 < wait_timeout <= clock - max(starts)


def is_left_half_done(service: Document, tasks: Sequence[Document]) -> bool:
    """Return whether Docker has paused an update only for tasks that it could not start, and their successors run beside old ones.

    That follows an outage of the registry. Docker never continues such an update automatically.
    """
    if dig(service, ("UpdateStatus", "State")) != "paused":
        return False
    newest = of_template(service, tasks)
    states = {task["Status"]["State"] for task in newest}
    return states == {"rejected", "running"} and any(is_running(task) and task not in newest for task in tasks)


def why_overdue(service: Document, tasks: Sequence[Document], clock: float | None, wait_timeout: float) -> str:
    """Return why a service gets new tasks without a change; "" if it does not."""
    if is_overdue(service, tasks, clock, wait_timeout):
        return f"no task has passed its health check in {wait_timeout:g} s"
    return "Docker paused its last update for a task that could not start then" if is_left_half_done(service, tasks) else ""


def with_overdue(step: Step, overdue: Mapping[str, str]) -> Step:
    """Return the step, with the reason why it updates a service that has not changed."""
    if step.action != "update" or step.name not in overdue:
        return step
    return replace(step, impact=f"{step.impact}, because {overdue[step.name]}")
