# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The work of the module `_answers`: a manager asks the ports and checks on all nodes."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from typing import Any

from ..._base.core.table import Document, Json
from ..._base.engine.client import Engine, argument_spec
from ..._base.engine.logs import read_log
from ..._base.engine.plain import reading_engine
from ..._base.engine.releases import mark_verified, note_broken
from .answers import Baseline
from .check_results import CheckResults, RemoteCheck, Request, list_services
from .model import check_labels, collect_checks, secrets_of
from .read import read_swarm
from .read_health import read_container_health
from .send import await_answers
from .send_names import SenderWithNames, name_targets
from .targets import Swarm, Target, check_targets, failing_task, port_targets

MOST_LOGS = 5
REMOTE = "Ports and checks are not tested, because docker_host is a remote Engine."


def options() -> Json:
    """Return the argument spec of the module."""
    return {**argument_spec(), "request": {"type": "dict", "default": {}}}


def run_checks(module: Any) -> Json:
    """Return the results of the module."""
    container_id = module.params["request"].get("health_of")
    if container_id:
        health = read_container_health(reading_engine(module.params), container_id)
        return {"health": str(health) if health and health.output else ""}
    request = Request.read(module.params["request"])
    if request.remote_check:
        return {"check_results": run_remote_check(request, request.remote_check).shown()}
    return {"check_results": SwarmChecks(reading_engine(module.params), request).run().shown()}


def run_remote_check(request: Request, remote_check: RemoteCheck) -> CheckResults:
    """Send the checks that the manager has left to this node."""
    sender = SenderWithNames(collect_checks(request.checks, remote_check.labels).by_name)
    before = Baseline(request.before.answers if request.before else ())
    return CheckResults(await_answers(sender, lambda: remote_check.targets, before, request.seconds))


class SwarmChecks:
    """Sends the checks from a manager."""

    def __init__(self, engine: Engine, request: Request) -> None:
        self._engine = engine
        self._request = request
        self._before = Baseline(request.before.answers if request.before else ())
        self._services: Sequence[Document] = engine.get("/services") or ()
        self._labels = check_labels(self._services)
        self._checks = collect_checks(request.checks, self._labels)
        self._remote_checks: list[RemoteCheck] = []
        self._rounds = 0

    def run(self) -> CheckResults:
        """Send the requests, and return their answers."""
        request = self._request
        sender = SenderWithNames(self._checks.by_name, request.limited_ports, takes_note=request.ports and request.before is None)
        answers = await_answers(sender, self._find_targets, self._before, request.seconds)
        verified = not self._remote_checks and not any(map(self._before.is_worse, answers))
        if verified and request.verifies:
            mark_verified(self._engine, request.verifies)
        if request.broken:
            note_broken(self._engine, request.blamed, request.broken)
        warnings = self._checks.warnings if self._engine.on_this_host else [REMOTE]
        results = replace(list_services(self._services), answers=answers, remote_checks=self._remote_checks, warnings=warnings)
        return replace(results, logs=self._read_logs(), verified=verified)

    def _read_logs(self) -> dict[str, list[str]]:
        failed = self._request.logs_for
        if not failed:
            return {}
        swarm = read_swarm(self._engine, self._services)
        services = {service["Spec"]["Name"]: service for service in self._services}
        secrets = [*self._request.secrets, *secrets_of(self._checks.by_name)]
        logs: dict[str, list[str]] = {}
        for name in dict.fromkeys(answer.service for answer in failed):
            task = failing_task(swarm, services[name], failed) if name in services else {}
            if task and len(logs) < MOST_LOGS:
                logs[name] = read_log(self._engine, task, secrets)
        return logs

    def _find_targets(self) -> list[Target]:
        """Return the requests that this manager can send, and keep the others as remote checks."""
        if not self._engine.on_this_host or not (self._request.ports or self._checks.by_name):
            return []
        if self._rounds:
            self._services = self._engine.get("/services") or ()
        self._rounds += 1
        swarm = read_swarm(self._engine, self._services)
        swarm = replace(swarm, pending_is_planned=self._request.pending_is_planned, answered=self._before.answered)
        by_sender: dict[str, list[Target]] = {}
        for target in self._relevant_targets(swarm):
            by_sender.setdefault(target.answer.sender or swarm.manager_id, []).append(target)
        local = by_sender.pop(swarm.manager_id, [])
        self._remote_checks = []
        for node_id, targets in by_sender.items():
            node = swarm.nodes[node_id]
            self._remote_checks.append(RemoteCheck(node.id, node.name, node.address, targets, self._labels))
        return local

    def _relevant_targets(self, swarm: Swarm) -> list[Target]:
        """Leave out the services that another run has changed, and the requests that cannot tell anything new."""
        request = self._request
        targets = check_targets(swarm, self._checks.by_name)
        now = list_services(swarm.services)
        if request.ports:
            targets += port_targets(swarm, request.deployed)
        services = {service["Spec"]["Name"]: service for service in swarm.services}
        for name, old_ips in request.with_new_mode(now).items():
            targets += name_targets(swarm, services[name], old_ips) if name in services else []
        if request.only_services is not None:
            targets = [target for target in targets if target.answer.service in request.only_services]
        if request.before is None:
            return targets
        foreign = request.of_other_runs(now)
        changed = {name for name, value in now.fingerprints.items() if value != request.before.fingerprints.get(name)}
        relevant = []
        for target in targets:
            answer = target.answer
            if answer.service in foreign or self._before.is_unreachable(answer):
                continue
            # a check that failed before gets a warning if the change was no repair
            if self._before.must_pass(answer) or (answer.is_check and (answer.service in changed or not target.address)):
                relevant.append(target)
        return relevant
