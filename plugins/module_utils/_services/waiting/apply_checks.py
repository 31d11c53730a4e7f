# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Sends the checks of the services that a run changes. A check that fails is a failed update."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any

from ..._base.core.table import Document
from ..._base.engine.client import Engine
from ..._base.engine.logs import read_log
from ..http_checks.answers import Answer, Baseline, describe, has_passed, read_answers, show_answers, still_failing
from ..http_checks.model import Check, check_labels, collect_checks, secrets_of
from ..http_checks.targets import Swarm, check_targets, failing_task
from ..progress.service_progress import Progress
from ..releases.unverified import Unverified, before_releases


class CheckTests:
    """Compares the checks before and after an update. `kept` is what the runs of one wait share, as JSON.

    `entries` are those of `swarm_checks` that the nodes send. The labels of the services add theirs.
    """

    def __init__(self, kept: dict[str, Any], entries: Sequence[Document]) -> None:
        self._kept = kept
        self._entries = entries
        self._rounds: dict[str, list[bool]] = kept.setdefault("rounds", {})
        self._last_failure: dict[str, str] = kept.setdefault("last_failure", {})
        self._failing_since: dict[str, float] = kept.setdefault("failing_since", {})
        self._swarm: Swarm | None = None
        self._worse: dict[str, list[Answer]] = {}
        self.still_failing: dict[str, str] = kept.setdefault("still_failing", {})
        """The checks of each service that fail, and are not worse than before."""

    def begin(self, engine: Engine, services: Sequence[Document], unverified: Mapping[str, Unverified]) -> list[Answer]:
        """Return the answers of the services before the first step. The updates are compared with those before `unverified` releases."""
        if "before" not in self._kept:
            answers = self._send(engine, services, None)
            before = before_releases(answers, unverified)
            self._kept.update(noted=show_answers(answers), before=show_answers(before))
            # these are failures of an unverified release, so a single pass does not end them
            for answer in filter(Baseline(before).is_worse, answers):
                self._note_round(answer.service, [answer])
        return read_answers(self._kept["noted"])

    def judge_all(
        self, running: Sequence[Progress], engine: Engine, services: Mapping[str, Document], timeouts: Mapping[str, int], now: float
    ) -> list[Progress]:
        """Send the checks of the services whose tasks run, all together. Return their progress, with the checks that fail in `closed`."""
        before = Baseline(read_answers(self._kept.get("before", ())))
        answers: dict[str, list[Answer]] = {progress.name: [] for progress in running if not self._has_passed(progress.name)}
        for answer in self._send(engine, [services[name] for name in answers], before):
            answers[answer.service].append(answer)
        judged = {progress.name: progress for progress in running}
        for name, own in answers.items():
            worse = list(filter(before.is_worse, own))
            self._note_round(name, worse)
            if self._has_passed(name):
                if lines := still_failing(own):
                    self.still_failing[name] = " ".join(lines).rstrip(".")
                continue
            judged[name] = replace(judged[name], closed=self._last_failure[name], fails_check=True)
            if worse:
                waited = now - self._failing_since.setdefault(name, now)
                judged[name] = with_deadline(judged[name], waited, timeouts[name])
        return list(judged.values())

    def _note_round(self, name: str, worse: list[Answer]) -> None:
        self._rounds.setdefault(name, []).append(not worse)
        if worse:
            self._worse[name] = worse
            self._last_failure[name] = "; ".join(describe(worse))

    def _has_passed(self, name: str) -> bool:
        return has_passed(self._rounds.get(name, ()))

    def read_log(self, engine: Engine, name: str) -> list[str]:
        """Return the end of the log of a task whose check has failed in the last round."""
        if self._swarm is None:
            return []
        for service in self._swarm.services:
            task = failing_task(self._swarm, service, self._worse.get(name, ())) if service["Spec"]["Name"] == name else {}
            if task:
                return read_log(engine, task, secrets_of(self._checks_of([service])))
        return []

    def _checks_of(self, services: Sequence[Document]) -> Mapping[str, Check]:
        names = {service["Spec"]["Name"] for service in services}
        entries = [entry for entry in self._entries if entry["service"] in names]
        return collect_checks(entries, check_labels(services)).by_name

    def _send(self, engine: Engine, services: Sequence[Document], before: Baseline | None) -> list[Answer]:
        checks = self._checks_of(services)
        # with a remote docker_host, the addresses of the nodes say nothing here
        if not checks or not engine.on_this_host:
            return []
        from ..http_checks.read import read_swarm
        from ..http_checks.send import Sender

        self._swarm = replace(read_swarm(engine, services), answered=before.answered if before else ())
        local = []
        unsent = []
        for target in check_targets(self._swarm, checks):
            if target.answer.sender not in ("", self._swarm.manager_id):
                # the comparison at the end of the run sends these from another node
                unsent.append(target.answer)
            elif before is None or not before.is_unreachable(target.answer):
                local.append(target)
        return [*Sender(checks, takes_note=before is None).send(local), *unsent]


def with_deadline(progress: Progress, waited: float, timeout: int) -> Progress:
    """End the wait for a port or a check after `timeout` seconds, and name the option. With 0, only wait_timeout ends it."""
    if not 0 < timeout <= waited:
        return progress
    return replace(progress, closed=f"{progress.closed}, also after {timeout} s (failure_timeout)", ended=True)
