# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads the last result of a job with a schedule, for status and doctor."""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import suppress
from dataclasses import replace

from ..._base.core.errors import SwarmError
from ..._base.core.table import Document
from ..._base.timers.read_calendar import next_run_after
from ..._services.jobs.outcome import judge_run
from ..._services.spec.schedule import JobResult, due_time, last_run, result_of, schedule_of, seconds_of


def last_result(service: Document, now: float, tasks: Sequence[Document] = (), nodes: Sequence[Document] = ()) -> JobResult | None:
    """Return the result at the time `now`, or None if the service has no schedule. `tasks` are all of the service."""
    if not schedule_of(service):
        return None
    run = replace(last_run(service), next_run=0)
    with suppress(SwarmError):
        run = replace(run, next_run=due_time(service, next_run_after))
    # the manager that followed the run can be gone. Then nothing has stopped the run at its timeout either
    outcome = judge_run(service, tasks, nodes, run.started) if run.is_running else None
    if outcome:
        times = [seconds_of(task["Status"]["Timestamp"]) for task in tasks]
        run = replace(run, ended=max([run.started, *times]), error=outcome.error)
    return result_of(service, run, now)
