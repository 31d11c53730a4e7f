# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds the running jobs that an operation would interrupt, and waits for their end."""

from __future__ import annotations

from functools import partial

from ..._base.core.errors import NotReady
from ..._base.core.table import Document
from ..._base.core.waiting import despite_elections, look_until
from ..._base.engine.client import Engine
from ..._base.engine.tasks import list_tasks
from ..._cluster.nodes.read import is_up, list_nodes
from ..spec.model import is_job
from ..spec.schedule import has_running_run, timeout_of
from .running import Outage, RunningJob, running_jobs

POLL_SECONDS = 2.0
ROUNDS = 3
"""Other jobs can start during a wait. Frequent ones can overlap forever, so the number of waits has a limit."""


def read_running_jobs(engine: Engine, outage: Outage) -> list[RunningJob]:
    """List the jobs that the outage would interrupt now. A swarm without jobs costs one call."""
    jobs = [service for service in engine.get("/services") or () if is_job(service)]
    if not jobs:
        return []
    tasks = list_tasks(engine, "service", [job["ID"] for job in jobs])
    up = {node.id for node in list_nodes(engine) if is_up(node)}
    return running_jobs(outage, jobs, [task for task in tasks if task.get("NodeID") in up])


def wait_for_jobs(engine: Engine, outage: Outage, seconds: float) -> bool:
    """Wait for these jobs, for `seconds` beyond their own timeouts. Returns whether any ran. Raises NotReady."""
    look = partial(despite_elections, partial(read_running_jobs, engine, outage))
    running = first = look()
    for _round in range(ROUNDS):
        awaited = set(running)
        if not awaited:
            break
        limit = seconds + max(job.timeout for job in awaited)
        running = look_until(look, awaited.isdisjoint, limit, POLL_SECONDS)
        late = [job.name for job in running if job in awaited]
        if late:
            raise _timed_out(limit, ", ".join(late))
    return bool(first)


def read_idle_job(engine: Engine, job: Document, seconds: float) -> Document:
    """Read a job with a schedule between two runs, when an update neither stops nor repeats one. Raises NotReady."""
    limit = seconds + timeout_of(job)
    look = partial(despite_elections, partial(engine.get, "/services", {"filters": {"id": [job["ID"]]}}))
    listed: list[Document] = look_until(look, lambda seen: not any(map(has_running_run, seen)), limit, POLL_SECONDS)
    if any(map(has_running_run, listed)):
        raise _timed_out(limit, job["Spec"]["Name"])
    return next(iter(listed), job)


def _timed_out(seconds: float, names: str) -> NotReady:
    return NotReady(
        f"Timed out after {seconds:g} s waiting for job {names}, which the next step would interrupt. "
        "Run again when it has ended, or remove it with `docker service rm`."
    )
