# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The work of the module `_answers`: a manager asks the ports and checks on all nodes."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import replace
from time import monotonic
from typing import Any

from ..._base.core.lock_holder import HELD, Holder, Offer
from ..._base.core.table import Document, Json
from ..._base.engine.client import Engine, argument_spec
from ..._base.engine.lock import SwarmLock
from ..._base.engine.logs import read_log
from ..._base.engine.plain import reading_engine
from ..._base.engine.releases import mark_verified, note_broken
from ..._cluster.membership.model import instant
from ..._cluster.nodes.read import list_nodes
from ..http_checks.answers import FAILED, PASSED, Answer, Baseline
from ..http_checks.check_results import CheckRequest, CheckResults, RemoteCheck, list_services
from ..http_checks.model import check_labels, collect_checks, secrets_of
from ..http_checks.read import read_swarm
from ..http_checks.read_causes import read_causes
from ..http_checks.read_health import read_container_health
from ..http_checks.send import Sender, await_answers, await_ports
from ..http_checks.send_names import SenderWithNames, name_targets
from ..http_checks.silent_ports import SilentPort, read_silent_ports
from ..http_checks.targets import Swarm, Target, TargetNode, check_targets, failing_task, port_targets
from ..progress.convergence import progress
from ..progress.read_silent_ports import find_silent_ports
from ..spec.placement import drained_services
from ..spec.tasks import tasks_by_service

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
    if "causes_of" in module.params["request"]:
        ports = read_causes(reading_engine(module.params), read_silent_ports(module.params["request"]["causes_of"]))
        return {"health": " ".join(port.line for port in ports if port.cause)}
    request = CheckRequest.read(module.params["request"])
    if request.remote_check:
        results = run_remote_check(request, request.remote_check)
        if request.remote_check.silent_ports:
            engine = reading_engine(module.params)
            silent_ports = read_causes(engine, request.remote_check.silent_ports, request.answer_seconds, request.start_seconds)
            results = replace(results, silent_ports=silent_ports)
        return {"check_results": results.shown()}
    return {"check_results": SwarmChecks(reading_engine(module.params), request).run().shown()}


def run_remote_check(request: CheckRequest, remote_check: RemoteCheck) -> CheckResults:
    """Send the checks that the manager has left to this node."""
    sender = SenderWithNames(collect_checks(request.checks, remote_check.labels).by_name)
    before = Baseline(request.before.answers if request.before else ())
    return CheckResults(await_answers(sender, lambda: remote_check.targets, before, request.seconds, request.repeat_seconds))


def _kept_lock(engine: Engine, run: str) -> SwarmLock:
    lock = SwarmLock(engine, Holder(run))
    lock.resume(HELD)
    return lock


def _crashing(engine: Engine, names: Collection[str]) -> set[str]:
    """Return the services whose tasks keep failing. The run waits for an unchanged one only after its checks, or not at all."""
    services = [service for service in engine.get("/services", {"status": "true"}) or () if service["Spec"]["Name"] in names]
    if not services:
        return set()
    tasks = tasks_by_service(engine.get("/tasks", {"filters": {"service": [service["ID"] for service in services]}}) or ())
    clock = instant(str(engine.get("/info").get("SystemTime") or ""))
    found = [progress(service, tasks.get(service["ID"], ()), {}, clock=clock) for service in services]
    return {service.name for service in found if service.failures and not service.done}


class SwarmChecks:
    """Sends the checks from a manager."""

    def __init__(self, engine: Engine, request: CheckRequest) -> None:
        self._engine = engine
        self._request = request
        self._before = Baseline(request.before.answers if request.before else ())
        self._services: Sequence[Document] = engine.get("/services") or ()
        self._labels = check_labels(self._services)
        self._checks = collect_checks(request.checks, self._labels)
        self._remote_checks: list[RemoteCheck] = []
        self._rounds = 0
        self._swarm: Swarm | None = None
        self._released: set[str] = set()
        self._overruled: set[str] = set()
        self._began = monotonic()
        self._offer = Offer([_kept_lock(engine, request.lock_of)] if request.lock_of else ())

    def run(self) -> CheckResults:
        """Send the requests, and return their answers."""
        request = self._request
        takes_note = request.ports and request.before is None
        sender = SenderWithNames(self._checks.by_name, request.limited_ports, takes_note, self._is_repeated)
        answers = await_answers(sender, self._find_targets, self._before, request.seconds, request.repeat_seconds)
        is_worse = any(map(self._before.is_worse, answers))
        silent_ports = self._silent_ports(sender, answers, is_worse)
        # what answers after a rollback says nothing about this release
        self._offer.set(request.keeps_waiting)
        is_dead = bool(request.failing_ports(silent_ports))
        verified = not self._remote_checks and not (is_worse or is_dead or (request.requires_answer and self._overruled))
        if verified and request.verifies:
            mark_verified(self._engine, set(request.verifies) - _crashing(self._engine, request.verifies))
        if request.broken:
            note_broken(self._engine, request.blamed, request.broken)
        warnings = self._checks.warnings if self._engine.on_this_host else [REMOTE]
        results = replace(list_services(self._services), answers=answers, remote_checks=self._remote_checks, warnings=warnings)
        results = replace(results, drained=self._drained())
        return replace(results, logs=self._read_logs(), verified=verified, silent_ports=silent_ports, overruled=sorted(self._overruled))

    def _drained(self) -> list[str]:
        """Return the services that a drain has stopped. The controller needs them for its URLs, also if no node sends a request."""
        if self._swarm:
            return sorted(self._swarm.drained)
        return drained_services(self._services, list_nodes(self._engine)) if self._request.only_services else []

    def _is_repeated(self, first: Answer) -> bool:
        """Return whether the other tasks get a request, too. A release tests the ports of each of its tasks."""
        is_released = first.service in self._released and not first.is_check
        is_telling = first.state == PASSED or (first.state == FAILED and self._before.is_unproved(first))
        return (is_released and is_telling) or self._request.is_repeated(self._before, first)

    def _silent_ports(self, sender: Sender, answers: Sequence[Answer], is_worse: bool) -> list[SilentPort]:
        """Wait for the ports of the release, unless the run fails anyway. Return the silent ones that no other node must explain."""
        asked = [answer for answer in answers if answer.service in self._released and not answer.is_check]
        if is_worse:
            names = {answer.name for answer in asked if self._before.is_worse(answer)}
            asked = [answer for answer in asked if answer.name in names]
        else:
            asked = self._await_ports(sender, [answer for answer in asked if answer.is_partial or self._before.is_unproved(answer)])
        if not asked or self._swarm is None:
            return []
        remote_checks = {remote_check.node_id: remote_check for remote_check in self._remote_checks}
        explained = []
        answering = {answer.service for answer in (*answers, *asked) if answer.state == PASSED and not answer.is_check}
        for found in find_silent_ports(self._engine, self._swarm, asked, self._request.answer_seconds, self._request.start_seconds):
            # the label is no fix for a port that works somewhere, or that this run has broken
            port = replace(found, other_port_answers=found.service in answering and not is_worse and not found.answers_elsewhere)
            if not port.container:
                explained.append(port)
                continue
            remote_check = remote_checks.get(port.node_id) or self._remote_check(self._swarm.nodes[port.node_id], ())
            remote_checks[port.node_id] = replace(remote_check, silent_ports=[*remote_check.silent_ports, port])
        self._remote_checks = list(remote_checks.values())
        return explained

    def _await_ports(self, sender: Sender, first: Sequence[Answer]) -> list[Answer]:
        """Wait for the ports. The wait for a service ends as soon as another client has changed it."""
        awaited = {answer.service for answer in first if answer.state != PASSED}
        noted = list_services(self._services)

        def find_targets() -> list[Target]:
            targets = self._find_targets()
            self._overruled |= awaited.intersection(list_services(self._services).changed_since(noted))
            return [target for target in targets if target.answer.service not in self._overruled]

        return await_ports(sender, find_targets, first, self._request.answer_seconds)

    def _remote_check(self, node: TargetNode, targets: Sequence[Target]) -> RemoteCheck:
        return RemoteCheck(node.id, node.name, node.address, targets, self._labels)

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
            self._offer.after(monotonic() - self._began)
            self._services = self._engine.get("/services") or ()
        self._rounds += 1
        swarm = read_swarm(self._engine, self._services)
        swarm = replace(swarm, pending_is_planned=self._request.pending_is_planned, answered=self._before.answered)
        swarm = replace(swarm, drained=drained_services(swarm.services, swarm.members))
        self._swarm = swarm
        by_sender: dict[str, list[Target]] = {}
        for target in self._relevant_targets(swarm):
            by_sender.setdefault(target.answer.sender or swarm.manager_id, []).append(target)
        local = by_sender.pop(swarm.manager_id, [])
        self._remote_checks = [self._remote_check(swarm.nodes[node_id], targets) for node_id, targets in by_sender.items()]
        return local

    def _is_checked(self, answer: Answer) -> bool:
        return answer.is_check and answer.service in self._request.checked

    def _relevant_targets(self, swarm: Swarm) -> list[Target]:
        """Leave out the services that another run has changed, and the requests that cannot tell anything new."""
        request = self._request
        targets = check_targets(swarm, self._checks.by_name)
        now = list_services(swarm.services)
        self._released = request.released(now)
        if request.ports:
            released = [service for service in swarm.services if service["Spec"]["Name"] in self._released]
            others = [service for service in swarm.services if service["Spec"]["Name"] not in self._released]
            targets += port_targets(replace(swarm, services=others), request.deployed)
            targets += port_targets(replace(swarm, services=released), request.deployed, are_released=True)
        services = {service["Spec"]["Name"]: service for service in swarm.services}
        for name, old_ips in request.with_new_mode(now).items():
            targets += name_targets(swarm, services[name], old_ips) if name in services else []
        if request.only_services is not None:
            targets = [target for target in targets if target.answer.service in request.only_services or self._is_checked(target.answer)]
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
            is_reported = answer.is_check and (answer.service in changed or not target.address)
            is_new = answer.service in self._released and self._before.is_unproved(answer)
            if self._before.must_pass(answer) or is_reported or is_new or self._is_checked(answer):
                relevant.append(target)
        return relevant
