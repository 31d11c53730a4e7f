# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""How much a node sends at once, and when it repeats a probe."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass, field, replace
from math import ceil
from typing import Any
from unittest.mock import MagicMock

from ansible_collections.meshwork.swarm.plugins.module_utils._networks.connectivity.model import Result
from ansible_collections.meshwork.swarm.plugins.module_utils._networks.connectivity.plan import ProbePlan
from ansible_collections.meshwork.swarm.plugins.module_utils._networks.connectivity.results import ANSWERED, TIMED_OUT, ConnectAnswer
from ansible_collections.meshwork.swarm.plugins.module_utils._networks.connectivity.send import ProbeRunner
from ansible_collections.meshwork.swarm.plugins.module_utils._networks.connectivity.send_loop import CONCURRENT
from ansible_collections.meshwork.swarm.plugins.module_utils._networks.connectivity.send_probes import Timeouts
from ansible_collections.meshwork.swarm.plugins.module_utils._networks.connectivity.send_tcp import DEADLINE

from .test_probe_plan import CLUSTER, node, planned, port, service, task

PORTS = range(8001, 8007)


def plan_of(nodes: int, on: str = "node1", mode: str = "ingress") -> ProbePlan:
    """Each port has a service with one task on node1."""
    facts = {
        **CLUSTER,
        "nodes": [node(f"node{number}", address=f"10.97.0.{10 + number}") for number in range(1, nodes + 1)],
        "services": [service(f"web{number}", {}, (port(number, mode),)) for number in PORTS],
        "tasks": [task(f"web{number}", 1, "node1", {}) for number in PORTS],
    }
    return planned(on, facts)


@dataclass
class Loop:
    """Each group of connections takes `seconds`. `calls` has the time, the number of requests and their limit."""

    answers: Callable[[float, tuple[str, int]], bool]
    seconds: float = 0.5
    now: float = 0.0
    calls: list[tuple[float, int, int]] = field(default_factory=list)

    def run(self, requests: Sequence[Any], until: float, at_once: int = CONCURRENT) -> None:
        if requests:
            self.calls.append((self.now, len(requests), at_once))
        for number, request in enumerate(requests):
            start = self.now + number // at_once * self.seconds
            if start < until:
                request.answer = ConnectAnswer(ANSWERED if self.answers(start, request._target) else TIMED_OUT)
        self.now = min(until, self.now + ceil(len(requests) / at_once) * self.seconds)

    def listen(self, seconds: float) -> None:
        self.now += seconds

    def failures(self, plan: ProbePlan, deadline: float = 60) -> list[Result]:
        runner = ProbeRunner(MagicMock(), plan, 4789, 10, deadline, Timeouts(), lambda: self.now)
        runner._read_vteps = dict
        runner._run_probes(self)
        runner._host_namespace.close()
        assert len(runner._results) == len(plan.probes)
        return [result for result in runner._results.values() if not result.ok]


def test_three_nodes_send_all_requests_together_and_repeat_them_after_a_second() -> None:
    plan = plan_of(3)
    loop = Loop(lambda now, _target: now > 0, seconds=3)
    many = tuple(replace(probe, port=probe.port + step) for probe in plan.ports for step in range(0, 50, 10))
    assert loop.failures(replace(plan, ports=many)) == []
    assert loop.calls == [(0, 90, CONCURRENT), (7, CONCURRENT, CONCURRENT)]


def test_fifteen_nodes_have_no_more_connections_to_tasks_than_three() -> None:
    loop = Loop(lambda _now, _target: True)
    assert loop.failures(plan_of(15)) == []
    ((_time, requests, at_once),) = loop.calls
    assert requests == 90 and 15 * at_once <= 3 * CONCURRENT


def test_ports_that_must_be_closed_wait_for_their_timeouts_together() -> None:
    loop = Loop(lambda _now, target: target[0] == "10.97.0.11")
    assert loop.failures(plan_of(15, mode="host")) == []
    assert loop.calls == [(0, 90, CONCURRENT)]


def test_the_nodes_ask_different_nodes_and_all_services_in_turn() -> None:
    second = [plan_of(15, f"node{number}").ports[6:12] for number in range(1, 16)]
    assert all([probe.port for probe in probes] == list(PORTS) for probes in second)
    assert len({probes[0].to for probes in second}) == 15


def test_only_a_path_that_also_fails_after_the_first_round_of_later_nodes_is_dead() -> None:
    # the round takes 16 s, and another node has begun 10 s later
    loop = Loop(lambda now, target: target != ("10.97.0.13", 8001) and (now >= 26 or target[1] != 8002), seconds=2)
    assert [(result.to, result.subject.partition(":")[0]) for result in loop.failures(plan_of(15))] == [("node3", "web8001")]
    assert [requests for _time, requests, _at_once in loop.calls] == [90, 16]


def test_a_repetition_that_meets_the_deadline_keeps_the_first_failures() -> None:
    loop = Loop(lambda _now, _target: False, seconds=3)
    failures = loop.failures(plan_of(15), deadline=30)
    assert len(loop.calls) == 2 and len(failures) == 90
    assert not any(DEADLINE in result.detail for result in failures)
