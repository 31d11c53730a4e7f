# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The work of the module `_answers`: a manager asks the ports and checks on all nodes."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from typing import Any

from .._core.table import Document, Json
from .._engine.client import Engine
from .._engine.plain import reading_engine
from .answers import Baseline
from .model import check_labels, collect_checks
from .read import read_swarm
from .send import Sender, await_answers
from .survey import Errand, Request, Survey, fingerprint
from .targets import Swarm, Target, check_targets, port_targets

NOTE_SECONDS = 1.5
"""How long a port that is already dead delays a run. TCP repeats a lost SYN after one second."""


def run_survey(module: Any) -> Json:
    """Return the values of the module."""
    request = Request.read(module.params["request"])
    if request.errand:
        return {"survey": run_errand(request, request.errand).shown()}
    return {"survey": SwarmSurvey(reading_engine(module.params), request).run().shown()}


def run_errand(request: Request, errand: Errand) -> Survey:
    """Send the checks that the manager has left to this node."""
    sender = Sender(collect_checks(request.checks, errand.labels).by_name)
    before = Baseline(request.before.answers if request.before else ())
    return Survey(await_answers(sender, lambda: errand.targets, before, request.seconds))


class SwarmSurvey:
    """One survey on a manager."""

    def __init__(self, engine: Engine, request: Request) -> None:
        self._engine = engine
        self._request = request
        self._before = Baseline(request.before.answers if request.before else ())
        self._services: Sequence[Document] = engine.get("/services") or ()
        self._labels = check_labels(self._services)
        self._checks = collect_checks(request.checks, self._labels)
        self._errands: list[Errand] = []
        self._rounds = 0

    def run(self) -> Survey:
        """Send the requests, and return their answers."""
        if not self._engine.on_this_host:
            return Survey(warnings=["Ports and checks are not tested, because docker_host is a remote Engine."])
        sender = Sender(self._checks.by_name, self._request.limited_ports)
        if self._request.before is None:
            sender = replace(sender, port_seconds=NOTE_SECONDS)
        answers = await_answers(sender, self._find_targets, self._before, self._request.seconds)
        fingerprints = {service["Spec"]["Name"]: fingerprint(service) for service in self._services}
        return Survey(answers, self._errands, fingerprints, self._checks.warnings)

    def _find_targets(self) -> list[Target]:
        """Return the requests that this manager can send, and keep the others as errands."""
        if not self._request.ports and not self._checks.by_name:
            return []
        if self._rounds:
            self._services = self._engine.get("/services") or ()
        self._rounds += 1
        swarm = read_swarm(self._engine, self._services)
        swarm = replace(swarm, pending_is_planned=self._request.pending_is_planned)
        by_sender: dict[str, list[Target]] = {}
        for target in self._relevant_targets(swarm):
            by_sender.setdefault(target.answer.sender or swarm.manager_id, []).append(target)
        local = by_sender.pop(swarm.manager_id, [])
        self._errands = []
        for node_id, targets in by_sender.items():
            node = swarm.nodes[node_id]
            self._errands.append(Errand(node.id, node.hostname, node.address, targets, self._labels))
        return local

    def _relevant_targets(self, swarm: Swarm) -> list[Target]:
        """Leave out the ports that cannot be worse, and the services that another run has changed."""
        request = self._request
        targets = check_targets(swarm, self._checks.by_name)
        if request.ports:
            for target in port_targets(swarm):
                if request.before is None or self._before.must_pass(target.answer):
                    targets.append(target)
        if request.only_services is not None:
            targets = [target for target in targets if target.answer.service in request.only_services]
        foreign = {service["Spec"]["Name"] for service in swarm.services if request.is_of_another_run(service)}
        return [target for target in targets if target.answer.service not in foreign]
