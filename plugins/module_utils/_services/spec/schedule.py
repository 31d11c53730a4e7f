# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A job with a schedule, as the labels of its service describe it.

Each update of a job starts it. So between its runs, the job asks for 0 completions, and a timer sets 1 for one run.
A paused job also allows 0 tasks at a time, as `replicas: 0` of a Compose file does.
The managers run a copy of this file.
"""

from __future__ import annotations

import calendar
import time
from collections.abc import Callable, Mapping
from dataclasses import asdict, dataclass, fields
from typing import Any

from ..._base.core.formats import read_json, write_json

SCHEDULE_LABEL = "meshwork.swarm.schedule"
TIMEOUT_LABEL = "meshwork.swarm.job-timeout"
RUN_LABEL = "io.meshwork.swarm.job-run"
FORMAT = "job-run"
CALENDAR_EVENT = r"[a-zA-Z0-9_ *:,./~+-]+"
"""The characters of systemd.time(7). None of them has a meaning in a unit file."""
DEFAULT_TIMEOUT = 3600
LATE_SECONDS = 600
"""How long a timer tries to start a run or to record its end, for example while the managers elect a leader."""
NEVER, RUNNING, SUCCEEDED, FAILED = "never", "running", "succeeded", "failed"
Service = Mapping[str, Any]
"""An entry of GET /services."""


@dataclass(frozen=True)
class JobRun:
    """The last run of a job. Times are in seconds since 1970, and 0 means never. `next_run` follows from `schedule`."""

    schedule: str = ""
    next_run: float = 0
    started: float = 0
    ended: float = 0
    error: str = ""
    is_manual: bool = False

    @property
    def is_running(self) -> bool:
        return bool(self.started) and not self.ended


@dataclass(frozen=True)
class JobResult:
    """What `status` and `doctor` show of a job at the time `now`. `next_run` is 0 if the schedule has no further time."""

    name: str
    schedule: str
    state: str
    now: float
    started: float = 0
    ended: float = 0
    next_run: float = 0
    error: str = ""
    is_overdue: bool = False
    is_paused: bool = False

    def text(self, duration: Callable[[float], str]) -> str:
        """Describe the last run. `duration` turns seconds into words."""
        if self.state == NEVER:
            return "it has not run yet"
        age = duration(max(self.now - (self.ended or self.started), 0))
        if self.state == RUNNING:
            return f"it has been running for {age}"
        return f"its last run {self.state} {age} ago"


def _labels(service: Service) -> Mapping[str, str]:
    return (service.get("Spec") or {}).get("Labels") or {}


def schedule_of(service: Service) -> str:
    """Return the schedule of a job. It is "" without one, and for any other service."""
    mode = (service.get("Spec") or {}).get("Mode") or {}
    return _labels(service).get(SCHEDULE_LABEL, "") if "ReplicatedJob" in mode else ""


def timeout_of(service: Service) -> int:
    """Return how many seconds a run can take."""
    value = _labels(service).get(TIMEOUT_LABEL, "")
    return (int(value) if value.isdecimal() else 0) or DEFAULT_TIMEOUT


def last_run(service: Service) -> JobRun:
    """Read the record of the last run. A damaged one counts as none. Raises SwarmError if a newer version has written it."""
    try:
        record = read_json(FORMAT, _labels(service).get(RUN_LABEL, "null"), f"the label {RUN_LABEL} of service {service['Spec']['Name']}")
        values = {field.name: record[field.name] for field in fields(JobRun) if field.name in record}
        texts = {name: str(values.pop(name, "")) for name in ("schedule", "error")}
        is_manual = bool(values.pop("is_manual", False))
        times = {name: float(value) for name, value in values.items()}
        return JobRun(schedule=texts["schedule"], error=texts["error"], is_manual=is_manual, **times)
    except (ValueError, TypeError):
        return JobRun()


def has_running_run(service: Service) -> bool:
    """Return whether a timer has started the job, and none has recorded its end."""
    return bool(schedule_of(service)) and last_run(service).is_running


def spec_with_run(service: Service, run: JobRun) -> dict[str, Any]:
    """Return the spec that records a run, and that starts or ends its task."""
    labels = {**_labels(service), RUN_LABEL: write_json(FORMAT, asdict(run))}
    return {**service["Spec"], "Labels": labels, "Mode": _mode(service, int(run.is_running))}


def between_runs(service: Service) -> Service:
    """Return a service as a deploy sees it. So a run is no difference, and an update does not repeat it."""
    if not has_running_run(service):
        return service
    return {**service, "Spec": {**service["Spec"], "Mode": _mode(service, 0)}}


def is_paused(service: Service) -> bool:
    """Return whether the user has paused a job with a schedule."""
    return bool(service["Spec"]["Mode"]["ReplicatedJob"].get("MaxConcurrent") == 0)


def _mode(service: Service, completions: int) -> dict[str, Any]:
    at_a_time = 0 if is_paused(service) else 1
    return {"ReplicatedJob": {"MaxConcurrent": at_a_time, "TotalCompletions": completions}}


def seconds_of(timestamp: str) -> int:
    """Convert a time of the swarm, which is in UTC, to whole seconds since 1970."""
    return calendar.timegm(time.strptime(timestamp[:19], "%Y-%m-%dT%H:%M:%S"))


def due_time(service: Service, next_after: Callable[[str, float], float]) -> float:
    """Return when the next run is due, 0 if never. `next_after` finds the first time of a schedule after another time."""
    run = last_run(service)
    if run.schedule == schedule_of(service):
        return run.next_run
    # a new schedule counts from its deploy. Only an update sets LastExecution, and each election UpdatedAt
    deployed = (service.get("JobStatus") or {}).get("LastExecution") or service["UpdatedAt"]
    return next_after(schedule_of(service), seconds_of(deployed))


def result_of(service: Service, run: JobRun, now: float) -> JobResult:
    """Describe a job with this last run at the time `now`."""
    expected = run.started + timeout_of(service) if run.is_running else run.next_run
    return JobResult(
        service["Spec"]["Name"],
        schedule_of(service),
        _state(run),
        now,
        run.started,
        run.ended,
        run.next_run,
        run.error,
        is_overdue=0 < expected < now - LATE_SECONDS and not is_paused(service),
        is_paused=is_paused(service),
    )


def _state(run: JobRun) -> str:
    if not run.started:
        return NEVER
    if run.is_running:
        return RUNNING
    return FAILED if run.error else SUCCEEDED
