# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the units of a job run, on each manager at the same time.

The swarm accepts an update only for the current version of a service. So exactly one manager starts a run, and exactly one records
its end and sends the notice. All of them follow the run, so that any one can be lost.
"""

from __future__ import annotations

import json
import sys
import time
from contextlib import suppress
from dataclasses import replace
from http import HTTPStatus
from pathlib import Path
from typing import Any
from urllib.parse import urlencode

from ..._base.core.errors import SwarmError
from ..._base.core.plan import Verdict
from ..._base.core.waiting import look_until
from ..._base.timers.read_calendar import next_run_after
from ..._base.timers.send_engine import EngineRefused, call_engine
from ..._base.timers.send_notice import notify
from ..._services.jobs.outcome import Outcome, has_live_task, judge_run
from ..._services.spec.auto_pin import following_data, share_data
from ..._services.spec.local_data import STOPPED_LABEL, mounts_of
from ..._services.spec.schedule import LATE_SECONDS, JobRun, Service, due_time, is_paused, last_run, schedule_of, spec_with_run, timeout_of
from ..._services.spec.writes import write_service

SETTINGS = "/etc/meshwork-swarm/jobs"
NOW = "now"
POLL_SECONDS = 2.0
ANSWER_SECONDS = 30
RECORD_SECONDS = 10


class NoJob(Exception):
    """The swarm does not have the job of this timer, for example before its first deploy."""


def main(action: str, name: str) -> str | None:
    """Run a job if it is due, or now. Returns the error."""
    runner = Runner(name, is_manual=action == NOW)
    try:
        error = runner.run()
    except NoJob:
        error = "the swarm has no job with this name and a schedule"
        if not runner.is_manual:
            runner.log(error)
            return None
    except SwarmError as failure:
        error = str(failure)
    return f"job {name}: {error}" if error else None


class Runner:
    """Starts or joins one run of a job, and follows it to its end."""

    def __init__(self, name: str, is_manual: bool) -> None:
        self.name = name
        self.is_manual = is_manual
        self._timeout = 0
        self._followed = JobRun()
        """The run that this process has started, or has seen at work."""
        self._end: JobRun | None = None
        """The end that this process has tried to record."""
        self._error = ""
        self._obstacle = ""

    def run(self) -> str:
        """Return the error of the run, "" if it has succeeded or none is due. Raises SwarmError and NoJob."""
        if look_until(self._try_step, lambda has_ended: has_ended or bool(self._followed.started), LATE_SECONDS, POLL_SECONDS):
            return self._error
        if not self._followed.started:
            return self._give_up(f"Timed out after {LATE_SECONDS} s waiting for its start: {self._obstacle}")
        seconds = self._timeout + LATE_SECONDS
        if look_until(self._try_step, bool, seconds, POLL_SECONDS):
            return self._error
        raise SwarmError(f"Timed out after {seconds} s waiting for its end: {self._obstacle}")

    def _give_up(self, error: str) -> str:
        """Record a run that cannot start as a failed one, and send its notice. Returns the error."""
        began = time.time() - LATE_SECONDS
        failed = JobRun(started=time.time(), ended=time.time(), error=error)

        def record() -> JobRun | None:
            with suppress(SwarmError, OSError):
                service = self._read_service()
                if last_run(service).started > began:
                    return last_run(service)
                next_run = _next_after(service, due_time(service, next_run_after))
                _record(service, replace(failed, schedule=schedule_of(service), next_run=next_run))
                return failed
            return None

        recorded = look_until(record, bool, RECORD_SECONDS, POLL_SECONDS)
        # without the swarm, no manager knows whether another one sends it
        if recorded is None or recorded.started == failed.started:
            self._report(failed)
        return error

    def log(self, text: str) -> None:
        """Write a line to the journal of the unit."""
        sys.stdout.write(f"job {self.name}: {text}\n")
        sys.stdout.flush()

    def _try_step(self) -> bool:
        """Make one step. An error, such as an election or the update of another manager, leaves it to the next one."""
        try:
            return self.step()
        except (SwarmError, OSError) as error:
            self._obstacle = str(error)
            return False

    def step(self) -> bool:
        """Read the job, and start or end a run if it is time. Returns whether all is done. Raises SwarmError, OSError and NoJob."""
        service = self._read_service()
        run = last_run(service)
        self._timeout = timeout_of(service)
        # the answer to an update can be lost, although the swarm has applied it
        if run == self._end:
            self._report(run)
        if self._followed.started and run.started > self._followed.started:
            return True
        if run.is_running:
            self._follow(service, run)
            return False
        if self._followed.started and run.started == self._followed.started:
            self._error = run.error
            return True
        due = due_time(service, next_run_after)
        if not self.is_manual and not 0 < due <= time.time():
            return True
        if is_paused(service):
            self._skip(service, run, due)
            return True
        self._start(service, due)
        return False

    def _skip(self, service: Service, run: JobRun, due: float) -> None:
        """Let a time of a paused job pass, so that it is not made up after the pause."""
        if self.is_manual:
            self._error = "it is paused. Deploy it without `replicas: 0` first"
            return
        _record(service, replace(run, schedule=schedule_of(service), next_run=_next_after(service, due)))
        self.log("it is paused")

    def _start(self, service: Service, due: float) -> None:
        if has_live_task(self._read_tasks(service), _get("/nodes")):
            raise SwarmError("a task of an earlier run has not stopped")
        if mounts_of(service["Spec"]):
            service = _with_its_data(service)
        run = JobRun(schedule_of(service), _next_after(service, due), started=time.time(), is_manual=self.is_manual)
        try:
            _record(service, run)
        except (SwarmError, OSError):
            # if the swarm has applied it nevertheless, a manual run must not start a second one
            if last_run(self._read_service()) != run:
                raise
        self._followed = run
        self.log("this manager has started it")

    def _follow(self, service: Service, run: JobRun) -> None:
        outcome = judge_run(service, self._read_tasks(service), _get("/nodes"), time.time())
        if outcome is None:
            self._followed = run
        else:
            self._finish(service, run, outcome)

    def _finish(self, service: Service, run: JobRun, outcome: Outcome) -> None:
        # a time that has passed during the run is skipped. One that has passed while no manager was there is not
        next_run = _next_after(service, run.next_run) if self._followed.started else run.next_run
        self._end = replace(run, next_run=next_run, ended=time.time(), error=outcome.error)
        _record(service, self._end)
        self._report(self._end)

    def _report(self, run: JobRun) -> None:
        self._end = None
        if self._followed.started:
            self._error = run.error
        self.log(f"it has failed: {run.error}" if run.error else "it has succeeded")
        try:
            settings = json.loads(Path(SETTINGS, f"{self.name}.json").read_text(encoding="utf-8"))
        except (OSError, ValueError):
            self.log("warning: its settings are damaged, so no URL gets the result. Run the playbook site")
            return
        notify(f"job {self.name}", run.error, settings.get("healthchecks_url", ""), settings.get("ntfy_url", ""), run.is_manual)

    def _read_service(self) -> Service:
        try:
            service: Service = _get(f"/services/{self.name}")
        except EngineRefused as error:
            # a host keeps its timers when it leaves the managers
            if error.status == HTTPStatus.NOT_FOUND or "not a swarm manager" in str(error):
                raise NoJob from None
            raise
        # Docker also finds a service by the beginning of its ID
        if service["Spec"]["Name"] != self.name or not schedule_of(service):
            raise NoJob
        return service

    def _read_tasks(self, service: Service) -> Any:
        return _get("/tasks?" + urlencode({"filters": json.dumps({"service": [service["ID"]]})}))


def _get(path: str) -> Any:
    return call_engine("GET", path, seconds=ANSWER_SECONDS)


def _record(service: Service, run: JobRun) -> None:
    """Update the service, unless it has changed since it was read. Docker keeps its credentials for the registry."""
    write = write_service(service, spec_with_run(service, run), Verdict.UNKNOWN)
    call_engine(write.method, f"{write.path}?{urlencode(write.query)}", write.body, ANSWER_SECONDS)


def _with_its_data(job: Service) -> Service:
    """Return the job on the node that has its data now. Raises SwarmError while a restore or a move replaces that data."""
    others = [service["Spec"] for service in _get("/services")]
    for spec in others:
        is_stopped = spec["Mode"].get("Replicated", {}).get("Replicas") == 0
        if is_stopped and STOPPED_LABEL in spec["Labels"] and share_data(job["Spec"], spec):
            raise SwarmError(f"a restore or a move has stopped service {spec['Name']}, whose data it mounts")
    return {**job, "Spec": following_data(job["Spec"], others)}


def _next_after(service: Service, due: float) -> float:
    """Return the next time in the schedule, once the time `due` has passed."""
    now = time.time()
    return due if due > now else next_run_after(schedule_of(service), now)
