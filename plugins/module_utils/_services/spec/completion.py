# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which tasks have done their work: those of a job, of a periodic job, and of a one-shot service, such as a migration."""

from __future__ import annotations

import math
from collections.abc import Sequence

from ..._base.core.table import Document, dig
from ..._cluster.membership.model import instant
from ..http_checks.health import health_check
from .model import is_job
from .tasks import created, last_created, of_iteration, of_template, slot, slots, stays_ended, was_canceled

ONE_SHOT_SECONDS = {"none": 3600, "command": 60, "image": 15}
"""A server also exits with 0 when it gets SIGTERM, so it differs from a one-shot service only in time. The more its spec looks like one,
the longer a task can take: with `condition: none`, with `on-failure` and a command of its own, or with the command of its image."""
SERVER_DELAY = 10 * 10**9
"""A restart delay of up to so many nanoseconds is usual for a server, for which an exit with 0 is a failure."""


def completed_tasks(service: Document, tasks: Sequence[Document]) -> list[Document]:
    """Return one task for each slot that has completed.

    `service` is from GET /services, and `tasks` are all of its entries in GET /tasks.
    """
    if is_job(service):
        by_slot = {slot(service, task): task for task in of_iteration(service, tasks) if task["Status"]["State"] == "complete"}
        return list(by_slot.values())
    seconds: float = _one_shot_seconds(service["Spec"])
    if is_periodic(service["Spec"]):
        # the next task is "ready" until the delay has passed
        tasks = [task for task in tasks if task["DesiredState"] != "ready"]
        seconds = math.inf
    if not seconds:
        return []
    last = []
    for name in sorted(slots(service, tasks)):
        last.append(last_created(task for task in tasks if slot(service, task) == name))
    ended = [task for task in of_template(service, last) if task["Status"]["State"] == "complete" and task["DesiredState"] != "remove"]
    if is_periodic(service["Spec"]):
        ended += filter(was_canceled, of_template(service, last))
    return [task for task in ended if (instant(str(task["Status"].get("Timestamp") or "")) or 0) - created(task) < seconds]


def is_periodic(spec: Document) -> bool:
    """Return whether Docker repeats the command of a service after a long `restart_policy.delay`."""
    template = spec["TaskTemplate"]
    delay = int(dig(template, ("RestartPolicy", "Delay")) or 0)
    return delay > SERVER_DELAY and not stays_ended(template) and not _is_server(spec)


def _is_server(spec: Document) -> bool:
    return bool(health_check(spec["TaskTemplate"]) or dig(spec, ("EndpointSpec", "Ports")))


def _one_shot_seconds(spec: Document) -> int:
    """Return the time in which a task must end to count as a one-shot.

    It is 0 if Docker restarts a task that exits with 0, and for a server: a service with a health check or ports.
    """
    template = spec["TaskTemplate"]
    if not stays_ended(template) or _is_server(spec):
        return 0
    if template["RestartPolicy"]["Condition"] == "none":
        return ONE_SHOT_SECONDS["none"]
    has_command = any(dig(template, ("ContainerSpec", key)) for key in ("Command", "Args"))
    return ONE_SHOT_SECONDS["command" if has_command else "image"]


def can_complete(service: Document) -> bool:
    """Return whether `completed_tasks` needs the tasks of this service."""
    return is_job(service) or is_periodic(service["Spec"]) or bool(_one_shot_seconds(service["Spec"]))
