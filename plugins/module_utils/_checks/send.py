# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Sends the requests for ports and checks, and waits until their answers are as good as before."""

from __future__ import annotations

import time
from collections.abc import Callable, Collection, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, replace

from .._core.reconcile import look_until
from .._probe.results import ANSWERED, NO_ANSWER, ConnectAnswer
from .._probe.send_ports import PORT_SECONDS, ask_ports
from .answers import BLOCKED, FAILED, PASSED, UNSENT, Answer, Baseline
from .model import Check
from .read import balancer_namespace
from .send_http import send_check
from .targets import Target

CHECKS_AT_ONCE = 16
PAUSE_SECONDS = 1.0


@dataclass(frozen=True)
class Sender:
    """Sends requests from this host. `limited_ports` are those that `swarm_published` limits."""

    checks: Mapping[str, Check]
    limited_ports: Collection[int] = ()
    port_seconds: float = PORT_SECONDS

    def send(self, targets: Sequence[Target]) -> list[Answer]:
        """Return one answer for each target, in their order."""
        requests = [target for target in targets if target.address]
        ports = [target for target in requests if not target.answer.is_check]
        checks = [target for target in requests if target.answer.is_check]
        answers = {}
        with ThreadPoolExecutor(CHECKS_AT_ONCE) as pool:
            checked = pool.map(self._send_check, checks)
            connections = ask_ports([(target.address, target.port) for target in ports], self.port_seconds)
            for target, connection in zip(ports, connections):
                answers[target] = self._answer(target, *_port_state(connection))
            answers.update(zip(checks, checked))
        return [answers.get(target, target.answer) for target in targets]

    def _send_check(self, target: Target) -> Answer:
        started = time.monotonic()
        namespace = balancer_namespace(target.network) if target.network else ""
        state, detail = send_check(self.checks[target.answer.name], target.address, target.port, namespace)
        return replace(self._answer(target, state, detail), seconds=round(time.monotonic() - started, 3))

    def _answer(self, target: Target, state: str, detail: str) -> Answer:
        between_nodes = target.answer.node_id != target.answer.sender and not target.network
        if state == BLOCKED and not between_nodes:
            state = FAILED
        if state == BLOCKED and target.port in self.limited_ports:
            state = UNSENT
            detail = "swarm_published does not allow the manager"
        return replace(target.answer, state=state, detail=detail)


def _port_state(connection: ConnectAnswer) -> tuple[str, str]:
    if connection.outcome == ANSWERED:
        return PASSED, ""
    if connection.outcome == NO_ANSWER:
        return FAILED, "the connection opens, but no task answers"
    if connection.is_blocked:
        return BLOCKED, str(connection)
    return FAILED, str(connection)


def await_answers(sender: Sender, find_targets: Callable[[], Sequence[Target]], before: Baseline, seconds: float) -> list[Answer]:
    """Repeat the requests whose answer is worse than before, for up to `seconds`. Returns the last answers.

    Tasks can move meanwhile, so each round finds the targets again.
    """
    answers: dict[Target, Answer] = {}

    def look() -> list[Answer]:
        targets = find_targets()
        due = [target for target in targets if target not in answers or before.is_worse(answers[target])]
        answers.update(zip(due, sender.send(due)))
        return [answers[target] for target in targets]

    return look_until(look, lambda latest: not any(map(before.is_worse, latest)), seconds, PAUSE_SECONDS)
