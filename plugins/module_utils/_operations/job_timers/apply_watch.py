# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The watcher, which compares the timers of a manager with the swarm each minute.

A failed deploy, a rollback and the docker CLI leave a job with another schedule than its timer has.
And a run loses its only follower if the manager that started it manually is lost.
"""

from __future__ import annotations

import json
import re
import time
from dataclasses import replace
from urllib.parse import urlencode

from ..._base.core.commands import Command, Commands, WriteFile
from ..._base.core.errors import SwarmError
from ..._base.system.host import Host
from ..._base.timers.read_calendar import next_run_after
from ..._base.timers.send_engine import call_engine
from ..._services.spec.schedule import CALENDAR_EVENT, SCHEDULE_LABEL, Service, due_time, has_running_run, schedule_of
from . import apply_run
from .apply_settings import save_settings
from .model import RELOAD, UNITS, WATCH, Timer, scheduled_unit, timer_text, timer_unit
from .read_timers import active_timers, installed_timers

LOCK = "meshwork.swarm.lock"


def main(action: str, name: str = "") -> str | None:
    """Run the action of a unit. Returns the error."""
    if action == WATCH:
        return watch(Host())
    return apply_run.main(action, name)


def watch(host: Host) -> str | None:
    """Correct the timers, and start the unit of each job that runs or is due. A stopped timer stays so."""
    try:
        jobs = _list("services", label=SCHEDULE_LABEL)
        # a deploy installs a timer before it changes the job
        is_locked = any(config["Spec"]["Name"] == LOCK for config in _list("configs", name=LOCK))
    except (SwarmError, OSError):
        # the timer of a job reports this at its time
        return None
    timers = installed_timers()
    active = active_timers(host, timers)
    errors = []
    for job in jobs:
        name = job["Spec"]["Name"]
        if name not in active or not re.fullmatch(CALENDAR_EVENT, schedule_of(job)):
            continue
        try:
            _start_unit(host, job)
            if timers[name].schedule not in ("", schedule_of(job)) and not is_locked:
                _reschedule(host, replace(timers[name], schedule=schedule_of(job)))
        except (SwarmError, OSError) as error:
            errors.append(f"job {name}: {error}")
    return "\n".join(errors) or None


def _list(kind: str, **filters: str) -> list[Service]:
    query = urlencode({"filters": json.dumps({key: [value] for key, value in filters.items()})})
    return list(call_engine("GET", f"/{kind}?{query}", seconds=apply_run.ANSWER_SECONDS) or ())


def _start_unit(host: Host, job: Service) -> None:
    """Start the unit that follows a run, or makes up for a missed one. Raises SwarmError for a schedule that systemd refuses."""
    if 0 < due_time(job, next_run_after) <= time.time() or has_running_run(job):
        host.do(Commands((Command(("systemctl", "start", "--no-block", scheduled_unit(job["Spec"]["Name"]))),)))


def _reschedule(host: Host, timer: Timer) -> None:
    unit = timer_unit(timer.name)
    restart = Command(("systemctl", "restart", unit))
    host.do(Commands((WriteFile(f"{UNITS}/{unit}", timer_text(timer)), RELOAD, restart)))
    save_settings(timer)
