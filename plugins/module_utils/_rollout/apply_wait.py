# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The wait of the module `services`: which services are not done, when it gives up, and what it reports then."""

from __future__ import annotations

import threading
from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import replace
from typing import Any

from .._checks.answers import Answer, read_answers, show_answers
from .._core.reconcile import look_until
from .._core.table import Document
from .._engine.client import Engine
from .apply_checks import CheckTests
from .apply_ports import PortTests
from .convergence import Progress, with_attempts
from .failures import DELETED, can_be_unhealthy, failure_report, restart_warnings, seconds_to_fail, with_repeats
from .read import ServiceList, read_health, read_log
from .unproved import Unproved, before_releases

SHOWN_FAILURES = 5
"""For how many services the module reads a log and returns a report."""
WATCH_SECONDS, WATCH_PAUSE = 12.0, 0.05
"""Docker deletes a task beyond the history 250 ms after its end (swarmkit: taskreaper). The next one starts after 5 s by default."""


class Waiting:
    """What one wait has seen. `kept` is the part that its runs share, as JSON. `timeouts` has the `failure_timeout` of each service."""

    def __init__(self, kept: dict[str, Any], timeouts: Mapping[str, int | None], logs: bool, checks: Sequence[Document]) -> None:
        self._timeouts, self._shows_logs = timeouts, logs
        self._attempts: dict[str, dict[str, str]] = kept.setdefault("attempts", {})
        self._history: dict[str, Any] = kept.setdefault("history", {})
        self.paused: dict[str, dict[str, Any]] = kept.setdefault("paused", {})
        self.ports = PortTests(kept.setdefault("ports", {}))
        self.checks = CheckTests(kept.setdefault("checks", {}), checks)
        self._kept = kept["checks"]
        self._lock = threading.Lock()
        self.found: list[Progress] = []
        self._logs: dict[str, list[str]] = {}

    def restart(self) -> None:
        """A step has changed a service, so earlier failures do not count."""
        self._history.clear()

    def note_checks(
        self, engine: Engine, names: Collection[str], services: Sequence[Document], records: Mapping[str, Unproved]
    ) -> list[Answer]:
        """Send the checks before the first step, and return their answers."""
        with self._lock:
            if "noted" not in self._kept:
                self.checks.begin(engine, names, services)
                self._kept["noted"] = self._kept["before"]
                self._kept["before"] = show_answers(before_releases(read_answers(self._kept["noted"]), records))
        return read_answers(self._kept["noted"])

    def note_paused(self, found: Progress) -> None:
        """The run rolls back an update that it has found paused. The service still counts as failed."""
        self.paused[found.name] = {field: getattr(found, field) for field in ("name", "running", "requested", "updating", "failure")}

    def look(self, engine: Engine, listed: ServiceList, found: Sequence[Progress], changed: Collection[str], now: float) -> None:
        """Judge the progress of the awaited services, and test the ports and checks of the `changed` ones that run."""
        judged = with_repeats([with_attempts(each, self._attempts) for each in found], self._history, self._timeouts, now)
        services = {each["Spec"]["Name"]: each for each in listed.documents}
        self.found = []
        for each in judged:
            tested = each
            timeout = seconds_to_fail(self._timeouts[each.name])
            if each.done and each.running and not each.updating.startswith("rollback"):
                if each.name in self.ports:
                    tested = self.ports.judged(each, services, timeout, now)
                if tested.done and each.name in changed:
                    tested = self.checks.judged(tested, engine, services[each.name], timeout, now)
            self.found.append(Progress(**self.paused[each.name]) if each.name in self.paused else tested)

    def find_causes(self, engine: Engine, listed: ServiceList) -> None:
        """Watch the next attempt of the services whose failed tasks Docker has deleted."""
        unknown = {each.name for each in self.found if each.failure == DELETED and each.name not in self.paused}
        caught: dict[str, Progress] = {}

        def look() -> Collection[str]:
            for each in listed.progress(unknown - set(caught), again=True):
                if each.failure:
                    caught[each.name] = each
                    self._read_log(engine, each)
            return unknown - set(caught)

        look_until(look, lambda left: not left, WATCH_SECONDS, WATCH_PAUSE)
        for index, each in enumerate(self.found):
            if each.name in caught:
                self.found[index] = replace(each, failure=caught[each.name].failure, exited=caught[each.name].exited)

    def _read_log(self, engine: Engine, found: Progress) -> None:
        if self._shows_logs and found.exited and found.name not in self._logs:
            self._logs[found.name] = read_log(engine, found.exited)

    def warnings(self) -> list[str]:
        """Return what the wait has seen that does not fail the run."""
        return [*self.ports.warnings, *self.checks.warnings, *restart_warnings(self.found, self._history)]

    def undone(self, updated: Collection[str]) -> list[Progress]:
        """Return the services that do not run as requested, with those that Docker has rolled back."""
        return [each for each in self.found if not each.done or (each.name in updated and each.updating.startswith("rollback"))]

    def results(
        self, engine: Engine, here: str, updated: Collection[str], rolled_back: Mapping[str, Progress], can_roll_back: Callable[[str], bool]
    ) -> dict[str, Any]:
        """The return values `logs` and `failures`. Only the node `here` shows the health checks of its containers."""
        failed = sorted(self.undone(updated), key=lambda each: not each.failure)
        reports = {}
        for each in failed[:SHOWN_FAILURES]:
            self._read_log(engine, each)
            health = read_health(engine, each.exited) if can_be_unhealthy(each) and each.exited.get("NodeID") == here else ""
            offers_rollback = (each.name in updated or bool(each.old)) and not each.job and can_roll_back(each.name)
            reports[each.name] = failure_report(each, health, rolled_back.get(each.name), self._shows_logs, offers_rollback)
        return {name: value for name, value in {"logs": self._logs, "failures": reports}.items() if value}
