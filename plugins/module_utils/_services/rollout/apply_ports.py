# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Tests the ports of the routing mesh before and after their change."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace
from typing import Any

from ..._base.core.table import Document, dig
from ..._networks.connectivity.untested_ports import tested_ports
from ..http_checks.health import health_check
from ..http_checks.silent_ports import ANSWER_SECONDS
from ..spec.ports import ranges
from .apply_checks import with_deadline
from .port_answers import OPEN, REFUSED, SILENT, Answers, tcp_ports, unanswered, wrong_answers
from .service_progress import Progress

MOST_NODES = 20
MOST_PORTS = 10


class PortTests:
    """Compares the answers of the routing mesh before and after a change. `kept` holds the tests that have not passed, as JSON.

    If the run `is_compared` at its end, the comparison waits for the ports that have never answered, for those of all services together.
    """

    def __init__(self, kept: dict[str, Any], is_compared: bool = False) -> None:
        self._kept = kept
        self._is_compared = is_compared
        self.warnings: list[str] = []

    def begin(self, service: Document, addresses: Mapping[str, str]) -> None:
        """Note which ports of a service answer on these nodes. JSON has no numbers as keys."""
        name, nodes = service["Spec"]["Name"], dict(sorted(addresses.items())[:MOST_NODES])
        if name not in self._kept:
            answers = _answers(nodes, _tested(service)[:MOST_PORTS])
            self._kept[name] = {"nodes": nodes, "before": {node: [*by_port.items()] for node, by_port in answers.items()}}

    def judge_all(
        self, running: Sequence[Progress], services: Mapping[str, Document], timeouts: Mapping[str, int], now: float
    ) -> list[Progress]:
        """Test the changed ports of the services whose tasks run, all together. Return their progress, with the ports that are `closed`.

        `services` are all of the swarm, by name.
        """
        taken = {port.get("PublishedPort") for service in services.values() for port in dig(service, ("Endpoint", "Ports")) or ()}
        judged = {progress.name: progress for progress in running}
        nodes: dict[str, str] = {}
        due = {}
        for name in sorted(judged.keys() & self._kept.keys()):
            old, tested = self._old_ports(name), _tested(services[name])
            new = [port for port in tested if port not in old]
            due[name] = [*old.intersection(tested), *new[:MOST_PORTS], *(old - taken)]
            nodes.update(self._kept[name]["nodes"])
        if not due:
            return list(running)
        answers = _answers(nodes, {port for ports in due.values() for port in ports})
        for name, ports in due.items():
            after = {node: {port: answers[node][port] for port in ports} for node in self._kept[name]["nodes"]}
            judged[name] = self._judged(judged[name], services[name], after, timeouts[name], now)
        return list(judged.values())

    def _old_ports(self, name: str) -> set[int]:
        return {port for answers in self._kept[name]["before"].values() for port, _answer in answers}

    def _judged(self, found: Progress, service: Document, after: Answers, timeout: int, now: float) -> Progress:
        test = self._kept[found.name]
        before = {node: dict(pairs) for node, pairs in test["before"].items()}
        published = tcp_ports(service)
        new = set(published) - self._old_ports(found.name)
        waited = now - test.setdefault("since", now)
        wrong = wrong_answers(before, after, published)
        silent = "" if self._is_compared else ranges(unanswered(after, new))
        if wrong:
            # without a health check, a task runs long before a slow program listens
            limit = timeout if health_check(service["Spec"]["TaskTemplate"]) else 0
            return with_deadline(replace(found, closed=wrong), waited, limit)
        if silent and waited < ANSWER_SECONDS:
            return replace(found, closed=f"port {silent} does not answer")
        if silent:
            fix = "Check that the program listens on its target_port, and that no firewall blocks it."
            self.warnings.append(f"service {found.name}: the published port {silent} answers on no node. {fix}")
        del self._kept[found.name]
        return found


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
