# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Tests the published ports of a service before and after their change."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import replace
from typing import Any

from ..._base.core.table import Document, dig
from ..._base.engine.client import Engine
from ..._networks.connectivity.untested_ports import tested_ports
from ..http_checks.answers import FAILED, PASSED
from ..http_checks.health import health_check
from ..http_checks.read import read_swarm
from ..http_checks.targets import port_targets
from ..progress.port_answers import OPEN, REFUSED, SILENT, Answers, tcp_ports, unanswered, wrong_answers
from ..progress.service_progress import Progress
from ..spec.ports import ranges
from .apply_checks import with_deadline

MOST_NODES = 20
MOST_PORTS = 10


class PortTests:
    """Compares the answers of the routing mesh before and after a change. `kept` holds the tests that have not passed, as JSON.

    If the run `is_compared` at its end, the comparison waits for the new ports and target ports, for those of all services together.
    """

    def __init__(self, kept: dict[str, Any], is_compared: bool = False, tests_new_ports: bool = True) -> None:
        self._kept = kept
        self._is_compared = is_compared
        self._tests_new_ports = tests_new_ports and not is_compared

    def begin(self, service: Document, addresses: Mapping[str, str]) -> None:
        """Note which ports of a service answer on these nodes. JSON has no numbers as keys."""
        name, nodes = service["Spec"]["Name"], dict(sorted(addresses.items())[:MOST_NODES])
        if name not in self._kept:
            answers = _answers(nodes, _tested(service)[:MOST_PORTS])
            self._kept[name] = {"nodes": nodes, "before": {node: [*by_port.items()] for node, by_port in answers.items()}}
            self._kept[name]["targets"] = _targets(service)

    def demand(self, name: str, addresses: Mapping[str, str], excused: Collection[int] = ()) -> None:
        """Test each port of a service that is new, or whose release an earlier run did not verify, except for the `excused` ones."""
        nodes = dict(sorted(addresses.items())[:MOST_NODES])
        if self._tests_new_ports:
            before = {node: [(port, REFUSED) for port in excused] for node in nodes}
            self._kept.setdefault(name, {"nodes": nodes, "before": before, "targets": [], "excused": [*excused]})

    def limit_wait(self, name: str, is_limited: bool) -> None:
        """Note whether `failure_timeout` ends the wait for the ports of a service. Otherwise, its program can be starting."""
        self._kept[name]["is_limited"] = is_limited

    def judge_all(
        self,
        running: Sequence[Progress],
        services: Mapping[str, Document],
        nodes_of: Callable[[str], Collection[str]],
        timeouts: Mapping[str, int],
        now: float,
    ) -> list[Progress]:
        """Test the changed ports of the services whose tasks run, all together. Return their progress, with the ports that are `closed`.

        `services` are all of the swarm, by name. `nodes_of` returns the nodes on which one of them runs.
        """
        taken = {port.get("PublishedPort") for service in services.values() for port in dig(service, ("Endpoint", "Ports")) or ()}
        judged = {progress.name: progress for progress in running}
        nodes: dict[str, str] = {}
        due = {}
        for name in sorted(judged.keys() & self._kept.keys()):
            old, tested = self._old_ports(name), _tested(services[name])
            if self._is_compared:
                retargeted = {port for port, target in _targets(services[name]) if [port, target] not in self._kept[name]["targets"]}
                tested = [port for port in tested if port not in old & retargeted]
            new = [port for port in tested if port not in old]
            due[name] = [*old.intersection(tested), *new[:MOST_PORTS], *(old - taken)]
            nodes.update(self._kept[name]["nodes"])
        if not due:
            return list(running)
        answers = _answers(nodes, {port for ports in due.values() for port in ports})
        for name, ports in due.items():
            after = {node: {port: answers[node][port] for port in ports} for node in self._kept[name]["nodes"]}
            silent = self._silent_on_hosts(services[name], nodes_of)
            judged[name] = self._judged(judged[name], services[name], after, silent, timeouts[name], now)
        return list(judged.values())

    def _old_ports(self, name: str) -> set[int]:
        return {port for answers in self._kept[name]["before"].values() for port, _answer in answers}

    def _silent_on_hosts(self, service: Document, nodes_of: Callable[[str], Collection[str]]) -> list[int]:
        """Test the new ports and targets in host mode. A node without a task refuses them, so only the others count."""
        name = service["Spec"]["Name"]
        test = self._kept[name]
        skipped = {0, *test.get("excused", ()), *tcp_ports(service)}
        ports = [port for port, target in _targets(service) if port not in skipped and [port, target] not in test["targets"]][:MOST_PORTS]
        if not ports or not self._tests_new_ports:
            return []
        return unanswered(_answers({node: test["nodes"][node] for node in nodes_of(name) if node in test["nodes"]}, ports), ports)

    def _judged(self, found: Progress, service: Document, after: Answers, on_hosts: Sequence[int], timeout: int, now: float) -> Progress:
        test = self._kept[found.name]
        before = {node: dict(pairs) for node, pairs in test["before"].items()}
        published = tcp_ports(service)
        new = set(published) - self._old_ports(found.name)
        waited = now - test.setdefault("since", now)
        wrong = wrong_answers(before, after, published)
        if not wrong and self._tests_new_ports and (silent := [*unanswered(after, new), *on_hosts]):
            wrong = f"port {ranges(silent)} does not answer"
        if wrong:
            # without a health check, a task runs long before a slow program listens
            is_limited = test.get("is_limited") or health_check(service["Spec"]["TaskTemplate"])
            return with_deadline(replace(found, closed=wrong), waited, timeout if is_limited else 0)
        del self._kept[found.name]
        return found


def _targets(service: Document) -> list[list[int]]:
    return [[port.get("PublishedPort") or 0, port["TargetPort"]] for port in tested_ports(service)]


def _tested(service: Document) -> list[int]:
    """Return the ports of the routing mesh that a test connects to."""
    allowed = {port.get("PublishedPort") for port in tested_ports(service)}
    return [port for port in tcp_ports(service) if port in allowed]


def _answers(nodes: Mapping[str, str], ports: Collection[int]) -> Answers:
    """Test the ports on the nodes, which are addresses by hostname."""
    from ..._networks.connectivity import results, send_tcp

    places = [(node, port) for node in nodes for port in ports]
    connections = send_tcp.ask_ports([(nodes[node], port) for node, port in places])
    answers: dict[str, dict[int, str]] = {node: {} for node in nodes}
    for (node, port), connection in zip(places, connections):
        if connection.outcome == results.ANSWERED:
            answers[node][port] = OPEN
        elif connection.is_blocked:
            answers[node][port] = SILENT
        else:
            answers[node][port] = REFUSED
    return answers


def has_only_dead_ports(engine: Engine, service: Document) -> bool:
    """Return whether each published port of a service was tested, and answers on no node."""
    from ..http_checks.send import Sender

    ports = dig(service, ("Endpoint", "Ports"))
    if not ports or not engine.on_this_host:
        return False
    answers = Sender({}).send(port_targets(read_swarm(engine, [service])))
    failed = {answer.name for answer in answers if answer.state == FAILED}
    return len(failed) == len(ports) and all(answer.state != PASSED for answer in answers)
