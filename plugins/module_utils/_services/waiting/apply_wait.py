# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The wait of the module `services`: which services are not done, when it gives up, and what it reports then."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import asdict, replace
from typing import Any

from ..._base.core.context import ServicesContext
from ..._base.core.private import HIDDEN
from ..._base.core.progress import Watch
from ..._base.core.sensitive import is_sensitive
from ..._base.core.table import Document
from ..._base.core.waiting import look_until
from ..._base.engine.client import Engine
from ..._base.engine.logs import read_log
from ..._cluster.nodes.model import describe_tasks
from ..._cluster.nodes.read import tasks_held
from ..http_checks.health import Health
from ..http_checks.read_causes import read_causes
from ..http_checks.read_health import container_of, read_health
from ..http_checks.silent_ports import SilentPort
from ..progress.failures import DELETED, can_be_unhealthy, failure_report, restart_warnings, seconds_to_fail, with_old_failure, with_repeats
from ..progress.read import ServiceList
from ..progress.read_silent_ports import ports_to_explain
from ..progress.service_progress import Progress, with_attempts
from ..spec.model import read_service
from .apply_checks import CheckTests
from .apply_ports import PortTests
from .state import RunState

SHOWN_FAILURES = 5
"""For how many services the module reads a log and returns a report."""
WATCH_SECONDS, WATCH_PAUSE = 12.0, 0.05
"""Docker deletes a task beyond the history 250 ms after its end (swarmkit: taskreaper). The next one starts after 5 s by default."""
REMOVED = "removed services"
"""The key of their line in the progress. No service can have this name."""
STARTED_STATES = ("starting", "running")
UNSTARTED_SECONDS = 10.0
"""How long a node gets to drop a task that it has not started."""


class Waiting:
    """What one wait has seen. `timeouts` has the `failure_timeout` of each service."""

    def __init__(self, state: RunState, timeouts: Mapping[str, int | None], logs: bool, context: ServicesContext) -> None:
        self._timeouts, self._shows_logs = timeouts, logs
        self._attempts, self._history, self.paused, self._removed = state.attempts, state.failures, state.paused, state.removed
        self.ports = PortTests(state.ports, context.noted is not None, not context.skip_checks)
        self.checks = CheckTests(state.checks, context.checks)
        self._unread_ports: dict[str, list[SilentPort]] = {}
        self.spares = context.spares_failing
        """Whether a service that failed before the run, and that it does not change, is left out."""
        self.left_out: list[str] = []
        self.found: list[Progress] = []
        self._stopping = ""
        self._logs: dict[str, list[str]] = {}
        self._services: Mapping[str, Document] = {}

    def restart(self) -> None:
        """Forget the earlier failures of a service that a step changed."""
        self._history.clear()

    def note_paused(self, found: Progress) -> None:
        """Record that the run rolls back an update that it found paused. The service still counts as failed."""
        self.paused[found.name] = {field: getattr(found, field) for field in ("name", "running", "requested", "updating", "failure")}

    def look(
        self, engine: Engine, listed: ServiceList, found: Sequence[Progress], changed: Collection[str], old: Collection[str], now: float
    ) -> None:
        """Judge the progress of the awaited services, and test the ports and checks of the `changed` ones that run.

        The `old` failures get only a short time.
        """
        judged = with_repeats([with_attempts(service, self._attempts) for service in found], self._history, self._timeouts, now)
        judged = [with_old_failure(service, self._history, now) if service.name in old else service for service in judged]
        self._services = listed.by_name
        running = [service for service in judged if service.done and service.running and not service.updating.startswith("rollback")]
        timeouts = {service.name: seconds_to_fail(self._timeouts[service.name]) for service in running}
        with_ports = self.ports.judge_all(running, self._services, listed.nodes_of, timeouts, now)
        due = [service for service in with_ports if service.done and service.name in changed]
        with_checks = self.checks.judge_all(due, engine, self._services, timeouts, now)
        latest = {service.name: service for service in (*judged, *with_ports, *with_checks)}
        for name in latest.keys() & self.paused.keys():
            latest[name] = Progress(**self.paused[name])
        self.found = list(latest.values())
        # a rollback can delete the task
        ended = [service for service in with_checks if service.ended]
        for service in ended[:SHOWN_FAILURES]:
            self._read_log(engine, service)

    def removed_tasks(self, engine: Engine, deadline: float, now: float) -> list[str]:
        """Describe the tasks of removed services that the wait is for. Docker can leave one that never started for good."""
        # the API cannot filter by a removed service
        tasks, nodes = tasks_held(engine, [task for task in engine.get("/tasks") or () if task.get("ServiceID") in self._removed])
        is_late = now - self._history.setdefault("removed_at", now) >= min(UNSTARTED_SECONDS, deadline / 2)
        excused = [task for task in tasks if is_late and task["Status"]["State"] not in STARTED_STATES]
        self._stopping = describe_tasks([task for task in tasks if task not in excused], self._removed, nodes)
        return [f"tasks of removed services have not stopped: {self._stopping}"] if self._stopping else []

    def read_health_checks(self, engine: Engine, here: str) -> None:
        """Add the health check to the services whose tasks wait for it. A task on this node also has the output."""
        waiting = [index for index, service in enumerate(self.found) if service.starting]
        for index in waiting[:SHOWN_FAILURES]:
            service = self.found[index]
            task = max(service.starting, key=lambda task: task.get("NodeID") == here)
            self.found[index] = replace(service, health=self._health(engine, service, task, here))

    def read_port_causes(self, engine: Engine, here: str) -> None:
        """Add the cause to the services whose changed ports fail. A task on another node is left to the controller."""
        closed = [index for index, service in enumerate(self.found) if service.closed and not service.fails_check]
        self._unread_ports = {}
        for index in closed[:SHOWN_FAILURES]:
            service = self.found[index]
            ports = ports_to_explain(engine, self._services[service.name])
            if ports and ports[0].node_id != here:
                self._unread_ports[service.name] = ports
                # the program can be starting there, so only the user's own limit counts
                self.ports.limit_wait(service.name, self._timeouts[service.name] is not None)
                continue
            explained = [port for port in read_causes(engine, ports) if port.cause]
            self.ports.limit_wait(service.name, any(not port.listens_nowhere for port in explained))
            if causes := sorted({port.cause for port in explained}):
                self.found[index] = replace(service, closed=f"{service.closed} ({'; '.join(causes)})")

    def _health(self, engine: Engine, service: Progress, task: Document, here: str) -> Health | None:
        health = read_health(engine, task, here)
        if health and self._has_secret_check(service):
            return replace(health, command=HIDDEN)
        return health

    def _has_secret_check(self, service: Progress) -> bool:
        """Return whether the health check has a secret, also in a release that Docker rolled back."""
        document = self._services.get(service.name, {})
        versions = [{**document, "Spec": document[key]} for key in ("Spec", "PreviousSpec") if document.get(key)]
        return is_sensitive([read_service(version).values["healthcheck.test"] for version in versions])

    def find_causes(self, engine: Engine, listed: ServiceList) -> None:
        """Watch the next attempt of the services whose failed tasks Docker has deleted."""
        unknown = {service.name for service in self.found if service.failure == DELETED and service.name not in self.paused}
        caught: dict[str, Progress] = {}

        def look() -> Collection[str]:
            for service in listed.progress(unknown - set(caught), again=True):
                if service.failure:
                    caught[service.name] = service
                    self._read_log(engine, service)
            return unknown - set(caught)

        look_until(look, lambda left: not left, WATCH_SECONDS, WATCH_PAUSE)
        for index, service in enumerate(self.found):
            if service.name in caught:
                self.found[index] = replace(service, failure=caught[service.name].failure, exited=caught[service.name].exited)

    def _read_log(self, engine: Engine, found: Progress) -> None:
        if not self._shows_logs or found.name in self._logs:
            return
        if found.fails_check:
            self._logs[found.name] = self.checks.read_log(engine, found.name)
        elif found.exited:
            self._logs[found.name] = read_log(engine, found.exited)

    def lines(self, watch: Watch) -> Mapping[str, str]:
        """Return the lines of the progress. The module ends to show them if they differ from those of `watch`."""
        if self._stopping:
            return {**watch.lines, REMOVED: f"waiting for the end of {self._stopping}"}
        left = [service for service in self.found if not service.done]
        # with the shortest pause, the user waits for a first line
        can_be_silent = watch.pause > Watch.pause
        # the next run of the module would start after the end of the wait
        if can_be_silent and left and all(service.is_nearly_done for service in left):
            return watch.lines
        return {service.name: service.line for service in self.found if not service.done or service.name in watch.lines}

    def warnings(self) -> list[str]:
        """Return what the wait has seen that does not fail the run."""
        return restart_warnings(self.found, self._history)

    def undone(self, updated: Collection[str]) -> list[Progress]:
        """Return the services that do not run as requested, with those that Docker has rolled back."""
        return [
            service for service in self.found if not service.done or (service.name in updated and service.updating.startswith("rollback"))
        ]

    def results(
        self, engine: Engine, here: str, updated: Collection[str], rolled_back: Mapping[str, Progress], subject_of: Callable[[str], str]
    ) -> dict[str, Any]:
        """Return the results `logs` and `failures`. Only the node `here` shows the health checks of its containers.

        `subject_of` returns the option of the playbook rollback for a service.
        """
        own = [service for service in self.undone(updated) if not service.overruled]
        failed = sorted(own, key=lambda service: not service.failure)[:SHOWN_FAILURES]
        reports = {}
        for service in failed:
            self._read_log(engine, service)
            health = self._health(engine, service, service.exited, here) if can_be_unhealthy(service) else None
            if service.health and not (health and health.output):
                health = service.health
            is_release = (service.name in updated or bool(service.old)) and not service.job
            subject = subject_of(service.name) if is_release else ""
            reports[service.name] = failure_report(service, health, rolled_back.get(service.name), self._shows_logs, subject)
        summaries = {str(service): service.summary for service in failed if not service.monitored}
        # another node does not know what to hide
        unread = _unread_health([service for service in failed if not self._has_secret_check(service)], here)
        for name, ports in self._unread_ports.items():
            unread.append({"service": name, "node_id": ports[0].node_id, "ports": list(map(asdict, ports))})
        results = {"logs": self._logs, "failures": reports, "_summaries": summaries, "_unread_health": unread}
        return {name: value for name, value in results.items() if value}


def _unread_health(failed: Sequence[Progress], here: str) -> list[dict[str, Any]]:
    """Return one container of each failed service whose health check only another node can show."""
    containers = []
    for service in failed:
        tasks = [*service.starting, service.exited] if can_be_unhealthy(service) else service.starting
        if tasks and all(task.get("NodeID") != here for task in tasks) and container_of(tasks[0]):
            containers.append({"service": service.name, "node_id": tasks[0]["NodeID"], "container": container_of(tasks[0])})
    return containers
