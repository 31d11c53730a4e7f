# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Sends the requests for ports and checks, and waits until their answers are as good as before."""

from __future__ import annotations

import resource
import threading
import time
from collections.abc import Callable, Collection, Mapping, Sequence
from concurrent.futures import Future, ThreadPoolExecutor
from dataclasses import dataclass, replace
from typing import Any

from ..._base.core.docker_names import balancer_name
from ..._base.core.waiting import look_until
from ..._base.engine.balancers import find_balancer
from ..._networks.connectivity.results import ANSWERED, NO_ANSWER, ConnectAnswer
from ..._networks.connectivity.send_tcp import PORT_SECONDS, ask_ports
from .answers import BLOCKED, FAILED, PASSED, UNSENT, Answer, Baseline, has_passed
from .model import MAX_TIMEOUT, Check
from .send_http import send_check
from .targets import Target

CHECKS_AT_ONCE = 16
"""While answers arrive. The requests to all nodes can end at one small task."""
STALL_SECONDS = 0.5
"""After so long without any answer, the other requests start, too, so that all share one timeout."""
MOST_CHECKS = 1000
OTHER_FILES = 400
"""The open files that are left to the rest of the process, such as the test of ports."""
NOTE_SECONDS = 1.5
"""How long a port or a node that is already dead delays a run. TCP repeats a lost SYN after one second."""
PAUSE_SECONDS = 1.0


@dataclass(frozen=True)
class Sender:
    """Sends requests from this host. `limited_ports` are those that `swarm_published` limits."""

    checks: Mapping[str, Check]
    limited_ports: Collection[int] = ()
    takes_note: bool = False
    """Whether the answers are those before a run, which cannot fail it."""
    is_repeated: Callable[[Answer], bool] | None = None
    """Says after which first answers the other tasks behind the address get a request, too."""

    def send(self, targets: Sequence[Target]) -> list[Answer]:
        """Return one answer for each target, in their order."""
        answers = {target: [answer] for target, answer in zip(targets, self._send_once(targets))}
        due = [target for target, (first,) in answers.items() if self.is_repeated and self.is_repeated(first)]
        # the ports and checks of a service share its load balancer, so each kind could meet only every other task
        for is_check in (False, True):
            again = [target for target in due if target.answer.is_check == is_check for _request in range(target.repeats)]
            for target, answer in zip(again, self._send_once(again)):
                answers[target].append(answer)
        return [_best(answers[target]) for target in targets]

    def _send_once(self, targets: Sequence[Target]) -> list[Answer]:
        if not targets:
            return []
        requests = {index: target for index, target in enumerate(targets) if target.address}
        ports = {index: target for index, target in requests.items() if not target.answer.is_check}
        checks = {index: target for index, target in requests.items() if target.answer.is_check}
        answers = {}
        with ThreadPoolExecutor(_threads(len(checks))) as pool:
            checked = self._start_checks(pool, list(checks.values()))
            seconds = NOTE_SECONDS if self.takes_note else PORT_SECONDS
            connections = ask_ports([(target.address, target.port) for target in ports.values()], seconds)
            for (index, target), connection in zip(ports.items(), connections):
                answers[index] = self._answer(target, *_port_state(connection))
            answers.update(zip(checks, map(Future.result, checked)))
        return [answers.get(index, target.answer) for index, target in enumerate(targets)]

    def _start_checks(self, pool: ThreadPoolExecutor, targets: Sequence[Target]) -> list[Future[Answer]]:
        slots = threading.Semaphore(CHECKS_AT_ONCE)
        stalled = False
        started = []
        for target in targets:
            stalled = stalled or not slots.acquire(timeout=STALL_SECONDS)
            request = pool.submit(self._send_check, target)
            request.add_done_callback(lambda _request: slots.release())
            started.append(request)
        return started

    def _send_check(self, target: Target) -> Answer:
        started = time.monotonic()
        namespace = find_balancer(balancer_name(target.network)) if target.network else ""
        connect_seconds = NOTE_SECONDS if self.takes_note and target.is_between_nodes else MAX_TIMEOUT
        certificate: dict[str, Any] = {}
        state, detail = send_check(self.checks[target.answer.name], target.address, target.port, namespace, connect_seconds, certificate)
        return replace(self._answer(target, state, detail), seconds=round(time.monotonic() - started, 3), **certificate)

    def _answer(self, target: Target, state: str, detail: str) -> Answer:
        if state == BLOCKED and not target.is_between_nodes:
            state = FAILED
        if state == BLOCKED and target.port in self.limited_ports:
            state = UNSENT
            detail = "swarm_published does not allow the manager"
        return replace(target.answer, state=state, detail=detail)


def _best(answers: Sequence[Answer]) -> Answer:
    """Return one answer for the requests to one address. It has passed if one of them has."""
    passed = [answer for answer in answers if answer.state == PASSED]
    failed = [answer for answer in answers if answer.state != PASSED]
    if passed and failed:
        return replace(passed[0], is_partial=True, detail=failed[0].detail)
    return answers[0]


def _threads(checks: int) -> int:
    """Return how many checks can wait at the same time. Each has two open files, for which this raises the usual limit of 1024."""
    if checks <= CHECKS_AT_ONCE:
        return CHECKS_AT_ONCE
    files = 2 * min(checks, MOST_CHECKS) + OTHER_FILES
    soft, hard = resource.getrlimit(resource.RLIMIT_NOFILE)
    if hard != resource.RLIM_INFINITY:
        files = min(files, hard)
    if 0 <= soft < files:
        resource.setrlimit(resource.RLIMIT_NOFILE, (files, hard))
    return max(CHECKS_AT_ONCE, (files - OTHER_FILES) // 2)


def _port_state(connection: ConnectAnswer) -> tuple[str, str]:
    if connection.outcome == ANSWERED:
        return PASSED, ""
    if connection.outcome == NO_ANSWER:
        return FAILED, "the connection opens, but no task answers"
    if connection.is_blocked:
        return BLOCKED, str(connection)
    return FAILED, str(connection)


def await_ports(sender: Sender, find_targets: Callable[[], Sequence[Target]], first: Sequence[Answer], seconds: float) -> list[Answer]:
    """Repeat the requests for the ports that have not answered in the `first` round, for up to `seconds`."""
    answers = list(first)
    waiting = {answer.name for answer in answers if answer.has_failures}

    def look() -> set[str]:
        latest = sender.send([target for target in find_targets() if target.answer.name in waiting])
        answers[:] = [*(answer for answer in answers if answer.name not in waiting), *latest]
        waiting.intersection_update(answer.name for answer in latest if answer.has_failures)
        return waiting

    if waiting:
        look_until(look, lambda left: not left, seconds, PAUSE_SECONDS)
    return answers


def await_answers(
    sender: Sender, find_targets: Callable[[], Sequence[Target]], before: Baseline, seconds: float, repeat_seconds: float = 0
) -> list[Answer]:
    """Repeat the requests whose answer is worse than before, for up to `seconds`, and then the other failed checks for `repeat_seconds`.

    Returns the last answers, and the last failure of a check that has not passed often enough since.
    Tasks can move meanwhile, so each round finds the targets again.
    """
    rounds: dict[Target, list[Answer]] = {}

    def verdict(target: Target) -> Answer:
        failures = list(filter(before.is_worse, rounds[target]))
        passes = [answer not in failures for answer in rounds[target]]
        return rounds[target][-1] if has_passed(passes) else failures[-1]

    def look() -> list[Answer]:
        targets = find_targets()
        due = [target for target in targets if target not in rounds or before.is_worse(verdict(target))]
        for target, answer in zip(due, sender.send(due)):
            rounds.setdefault(target, []).append(answer)
        return [verdict(target) for target in targets]

    answers = look_until(look, lambda latest: not any(map(before.is_worse, latest)), seconds, PAUSE_SECONDS)
    failed = {answer.name for answer in answers if answer.is_check and answer.state == FAILED}
    if not failed or not repeat_seconds or any(map(before.is_worse, answers)):
        return answers
    # without a baseline, each check must pass
    again = await_answers(sender, lambda: [each for each in find_targets() if each.answer.name in failed], Baseline(()), repeat_seconds)
    return [*(answer for answer in answers if answer.name not in failed), *again]
