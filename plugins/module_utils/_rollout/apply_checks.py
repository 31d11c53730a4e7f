# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Sends the checks of the services that a run changes. A check that fails is a failed update."""

from __future__ import annotations

import threading
from collections.abc import Collection, Sequence
from dataclasses import replace
from typing import Any

from .._checks.answers import Answer, Baseline, describe, read_answers, show_answers, still_failing
from .._checks.model import check_labels, collect_checks
from .._core.table import Document
from .._engine.client import Engine
from .convergence import Progress


class CheckTests:
    """Compares the checks before and after an update. `kept` is what the runs of one wait share, as JSON.

    `entries` are those of `swarm_checks` that name a service. The labels of the services add theirs.
    """

    def __init__(self, kept: dict[str, Any], entries: Sequence[Document]) -> None:
        self._kept = kept
        self._entries = entries
        self._passed: list[str] = kept.setdefault("passed", [])
        self._failing_since: dict[str, float] = kept.setdefault("failing_since", {})
        self._lock = threading.Lock()
        self.warnings: list[str] = []

    def begin(self, engine: Engine, names: Collection[str], services: Sequence[Document]) -> None:
        """Note the answers of the named services, once: the first step can break any of them."""
        with self._lock:
            if "before" not in self._kept:
                named = [service for service in services if service["Spec"]["Name"] in names]
                self._kept["before"] = show_answers(self._send(engine, named))

    def judged(self, progress: Progress, engine: Engine, service: Document, timeout: int, now: float) -> Progress:
        """Return the progress of a service whose tasks run, with the checks that fail in `closed`."""
        if progress.name in self._passed:
            return progress
        before = Baseline(read_answers(self._kept.get("before", ())))
        answers = self._send(engine, [service])
        worse = [answer for answer in answers if before.is_worse(answer)]
        if worse:
            waited = now - self._failing_since.setdefault(progress.name, now)
            return replace(progress, closed="; ".join(describe(worse)), fails_check=True, ended=0 < timeout <= waited)
        self._passed.append(progress.name)
        self.warnings += still_failing(answers)
        return progress

    def _send(self, engine: Engine, services: Sequence[Document]) -> list[Answer]:
        names = {service["Spec"]["Name"] for service in services}
        entries = [entry for entry in self._entries if entry["service"] in names]
        checks = collect_checks(entries, check_labels(services)).by_name
        # with a remote docker_host, the addresses of the nodes say nothing here
        if not checks or not engine.on_this_host:
            return []
        from .._checks.read import read_swarm
        from .._checks.send import Sender
        from .._checks.targets import check_targets

        swarm = read_swarm(engine, services)
        targets = check_targets(swarm, checks)
        local = [target for target in targets if target.answer.sender in ("", swarm.manager_id)]
        # the comparison at the end of the run sends these from another node
        unsent = [target.answer for target in targets if target not in local]
        return [*Sender(checks).send(local), *unsent]
