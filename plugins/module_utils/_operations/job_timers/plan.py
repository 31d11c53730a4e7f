# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Plans the timers of one host. A manager has one for each job with a schedule, also if the inventory does not have this job."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace

from ..._base.core.item import owned
from ..._base.core.plan import Plan, Problem, Step
from ..._base.core.stack import stack_of
from ..._networks.definitions.access import TEAM_LABEL
from ..._services.spec.calendar_event import EXAMPLES, is_malformed
from ..._services.spec.schedule import SCHEDULE_LABEL, Service, schedule_of
from .model import Timer, timer_unit


@dataclass(frozen=True)
class RequestedTimers:
    """What the run deploys: the `schedules` of its jobs, and the services that will have none. `urls` has the options of each job.

    It also removes the unlisted services of the `pruned` stacks, and with `exclusive` those that this collection created.
    With `only_listed`, it changes no timer of another service.
    """

    is_manager: bool = True
    schedules: Mapping[str, str] = field(default_factory=dict)
    unscheduled: Collection[str] = ()
    unchanged: Collection[str] = ()
    pruned: Collection[str] = ()
    exclusive: bool = False
    exclusive_team: str | None = None
    only_listed: bool = False
    urls: Mapping[str, Mapping[str, str]] = field(default_factory=dict, repr=False)


@dataclass(frozen=True)
class Timers:
    """The timers of a host by name. `complete` are those whose files are up to date, and that run.

    `jobs` are the services of the swarm with a schedule, or None if this host cannot list them.
    `bad_schedules` has the error of systemd for each schedule that it refuses. `past_schedules` have no time in the future.
    """

    installed: Mapping[str, Timer] = field(default_factory=dict)
    complete: frozenset[str] = frozenset()
    jobs: Sequence[Service] | None = None
    bad_schedules: Mapping[str, str] = field(default_factory=dict)
    past_schedules: Collection[str] = ()


@dataclass(frozen=True)
class SetTimer:
    """Write the files of a timer and start it, or remove them."""

    timer: Timer
    is_present: bool

    def __str__(self) -> str:
        unit = timer_unit(self.timer.name)
        if self.is_present:
            return f"write the program, the settings and the units; systemctl enable --now {unit}"
        return f"systemctl disable --now {unit}; remove its files"


def wanted_timers(requested: RequestedTimers, current: Timers) -> dict[str, Timer]:
    """Return the timers that the host must have after the run, apart from those that it leaves alone."""
    if not requested.is_manager:
        return {}
    if requested.only_listed:
        schedules = {}
    elif current.jobs is None:
        schedules = {name: timer.schedule for name, timer in current.installed.items() if name not in requested.unscheduled}
    else:
        schedules = {job["Spec"]["Name"]: schedule_of(job) for job in current.jobs if _stays(job, requested)}
    schedules.update(requested.schedules)
    return {name: Timer(name, schedule, **requested.urls.get(name, {})) for name, schedule in sorted(schedules.items())}


def _stays(job: Service, requested: RequestedTimers) -> bool:
    name = job["Spec"]["Name"]
    if name in requested.unchanged:
        return True
    labels = job["Spec"]["Labels"]
    is_of_team = requested.exclusive_team in (None, labels.get(TEAM_LABEL, ""))
    is_unlisted = requested.exclusive and is_of_team and owned(labels)
    return not (name in requested.unscheduled or stack_of(job) in requested.pruned or is_unlisted)


def plan_timers(requested: RequestedTimers, current: Timers) -> Plan[Timers]:
    """Plan the timers. A job of another client with a bad schedule gets none, which the doctor reports."""
    wanted = wanted_timers(requested, current)
    after = dict(current.installed)
    steps = []
    problems = []
    for name, timer in wanted.items():
        # the plan of the service refuses a malformed schedule
        if (name in current.complete and current.installed[name] == timer) or is_malformed(timer.schedule):
            continue
        mistake = _mistake(timer, current)
        if not mistake:
            steps.append(_install_step(timer, "update" if name in current.installed else "create"))
            after[name] = timer
        elif name in requested.schedules:
            problems.append(mistake)
    for name, timer in current.installed.items():
        if name not in wanted and (not requested.only_listed or name in requested.unscheduled):
            steps.append(Step("remove", f"timer {name}", f"remove the timer of job {name}", SetTimer(timer, is_present=False)))
            del after[name]
    complete = (current.complete | {step.call.timer.name for step in steps}) & set(after)
    faults = tuple(_unused_urls(requested, current, wanted))
    return Plan(current, replace(current, installed=after, complete=complete), tuple(steps), tuple(problems), faults=faults)


def _install_step(timer: Timer, action: str) -> Step:
    description = f"{action} the timer of job {timer.name}, with the schedule {timer.schedule}"
    return Step(action, f"timer {timer.name}", description, SetTimer(timer, is_present=True))


def _mistake(timer: Timer, current: Timers) -> Problem | None:
    # the only time of an existing job can have passed
    is_new = current.jobs is not None and (timer.name, timer.schedule) not in [
        (job["Spec"]["Name"], schedule_of(job)) for job in current.jobs
    ]
    if is_new and timer.schedule in current.past_schedules:
        return Problem(f"service {timer.name}", f"its schedule {timer.schedule!r} has no time in the future", EXAMPLES)
    if timer.schedule not in current.bad_schedules:
        return None
    reason = current.bad_schedules[timer.schedule]
    return Problem(f"service {timer.name}", f"systemd refuses the label {SCHEDULE_LABEL}, {timer.schedule!r}: {reason}", EXAMPLES)


def _unused_urls(requested: RequestedTimers, current: Timers, wanted: Collection[str]) -> Iterator[Problem]:
    if requested.only_listed or not requested.is_manager or (current.jobs is None and current.installed):
        return
    for name in sorted(set(requested.urls).difference(wanted)):
        fix = "Use the full name of its service, as STACK_NAME, or remove the entry"
        yield Problem("swarm_job_notifications", f"{name} is no job with the label {SCHEDULE_LABEL}", fix)
