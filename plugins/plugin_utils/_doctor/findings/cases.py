# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which findings have the same cause."""

# pylint checks for Python 3.13, which evaluates annotations at once.
# pylint: disable=undefined-variable

import math
from collections.abc import Callable, Iterable, Sequence, Set
from dataclasses import dataclass, replace
from functools import cached_property
from itertools import combinations

from ....module_utils._diagnosis.repair.model import JOIN_GOSSIP
from .model import FAILED_CHECK, Finding, Repair, listed
from .repairs import text

NODE, CONNECT, GOSSIP, PATH, SIZE, ESP = "node", "connect", "gossip", "path", "size", "esp"
FORWARDING, BALANCER, INTERFACE, RULES, TUNNEL, PORT, TASKS, NETWORK = (
    "forwarding",
    "balancer",
    "interface",
    "rules",
    "tunnel",
    "port",
    "tasks",
    "network",
)
NAMES, REQUEST = "names", "request"
"""Nameservers, and connections to published ports. What causes a PORT or a PATH to fail also explains a REQUEST."""
CHECK = "check"
"""A failed check of an application."""
SYMPTOMS = ("F110", "F118", FAILED_CHECK)
"""The findings that only say that a service does not work."""
EVERYTHING = frozenset(
    (NODE, CONNECT, GOSSIP, PATH, SIZE, ESP, FORWARDING, BALANCER, INTERFACE, RULES, TUNNEL, PORT, TASKS, NETWORK, NAMES)
)
UNDERLAY = frozenset((NODE, CONNECT, GOSSIP, PATH, SIZE, ESP, FORWARDING, TUNNEL, TASKS))
"""What a node without a connection to the others shows."""


@dataclass(frozen=True)
class Case:
    """A finding with its place among the others.

    `kind` is what it is, and `causes` are the kinds of findings that it can explain. `hosts` are the hosts with the problem: two for a
    connection. `scopes` are the sets of hosts for which it explains others; by default `hosts`. An empty set means all hosts or all
    `networks`. A `minor` case is reported only if it explains another one. No other case explains one whose cause is `proven`.

    A case about `services` explains only the `symptoms` of these.

    For the evidence: `suspects` are the hosts of a case without `hosts`, `peers` those that lose packets to or from its host, and `age`
    the seconds since it began.
    """

    finding: Finding
    kind: str
    hosts: frozenset[str] = frozenset()
    networks: frozenset[str] = frozenset()
    causes: frozenset[str] = frozenset()
    scopes: tuple[frozenset[str], ...] = ()
    minor: bool = False
    proven: bool = False
    suspects: frozenset[str] = frozenset()
    peers: tuple[str, ...] = ()
    age: float | None = None
    services: frozenset[str] = frozenset()
    symptoms: tuple[Finding, ...] = ()
    running_for: float = math.inf
    """The seconds since its tasks have started. An error that had ended before is no evidence."""
    effects: frozenset[str] = frozenset()
    """The IDs of findings that it can explain, although it does not explain all of their kind."""
    closes: tuple[str, ...] = ()
    """What no probe can pass if the finding is right, in the form of `Cluster.passed`. A probe that does pass proves it wrong."""
    blames_node: bool = False
    """Whether its probes fail on the hosts of the finding, and pass on other nodes."""
    candidates: tuple[str, ...] = ()
    """The nodes that can have the fault, if a service or the network can have it, too. Only the user restarts these."""
    ports: frozenset[tuple[str, str]] = frozenset()
    """The published ports that it is about, each with its host ("" for all)."""

    def explains(self, other: Case) -> bool:
        """Return whether this case is the cause of another one."""
        if self.services:
            about_same = bool(other.services) and other.services <= self.services
            return about_same and other.kind in self.causes and other.finding.id in SYMPTOMS and not other.proven
        kinds = (PORT, PATH) if other.kind == REQUEST else (other.kind,)
        can_cause = other.finding.id in self.effects or not self.causes.isdisjoint(kinds)
        if other.proven or not can_cause or (self.networks and other.networks and not self.networks & other.networks):
            return False
        if not other.hosts or other.hosts in self.all_scopes:
            return True
        if other.hosts == self.hosts and other.all_scopes <= self.all_scopes:
            return True
        return any(scope <= other.hosts for scope in self.all_scopes)

    @cached_property
    def all_scopes(self) -> frozenset[frozenset[str]]:
        return frozenset(self.scopes or (self.hosts,))

    @property
    def summary(self) -> str:
        return f"{self.finding.host}: {self.finding.subject}: {self.finding.seen}"


class _Causes:
    """The places of the cases that can explain others, by their scopes. Each pair of hosts can have a case."""

    def __init__(self) -> None:
        self._by_scope: dict[frozenset[str], list[int]] = {}

    def add(self, index: int, case: Case) -> None:
        if not case.causes:
            return
        scopes: Iterable[frozenset[str]] = [frozenset()] if case.services else {case.hosts, *case.all_scopes}
        for scope in scopes:
            self._by_scope.setdefault(scope, []).append(index)

    def of(self, case: Case) -> list[int]:
        """Return those that can explain a case, in their order."""
        scopes: Iterable[frozenset[str]] = self._by_scope
        # a scope is a subset of the hosts, and few hosts have few subsets
        if case.hosts and 2 ** len(case.hosts) < len(self._by_scope):
            sizes = range(len(case.hosts) + 1)
            scopes = (frozenset(hosts) for size in sizes for hosts in combinations(case.hosts, size))
        return sorted({index for scope in scopes for index in self._by_scope.get(scope, ())})


def fold(cases: Iterable[Case]) -> list[Case]:
    """Return the cases without those that an earlier one explains. Each case lists what it explains."""
    kept: list[Case] = []
    causes = _Causes()
    explained: dict[int, list[Case]] = {}
    # an explained case that harms all hosts still explains others, in the name of its own cause
    far_reaching: list[tuple[int, Case]] = []
    for case in cases:
        possible = causes.of(case)
        if case.kind == REQUEST:
            # failed requests alone are too little evidence for a minor case
            possible = [index for index in possible if not kept[index].minor or index in explained]
            # a fault of the host that was asked is more likely than one of the host that has asked
            possible = [index for index in possible if kept[index].finding.host == case.finding.host] + possible
        cause = next((index for index in possible if kept[index].explains(case)), None)
        if cause is None:
            cause = next((index for index, effect in far_reaching if effect.explains(case)), None)
        if cause is None:
            causes.add(len(kept), case)
            kept.append(case)
        else:
            explained.setdefault(cause, []).append(case)
            if frozenset() in case.scopes:
                far_reaching.append((cause, case))
    return [_with(case, explained.get(index, ())) for index, case in enumerate(kept) if index in explained or not case.minor]


def fold_dependents(cases: Sequence[Case], needs: Callable[[Case], Set[str]]) -> list[Case]:
    """Put each case under the outage of the hosts that it `needs`, if none of them works.

    This follows `fold`, since such a case is itself the cause of others on its host.
    """
    needed = [needs(case) for case in cases]
    outages: dict[str, int] = {}
    for index, case in enumerate(cases):
        if case.causes == EVERYTHING and not needed[index]:
            for host in case.hosts.union(*case.scopes):
                outages.setdefault(host, index)
    effects: dict[int, list[Case]] = {}
    kept = {}
    for index, case in enumerate(cases):
        if needed[index] and needed[index] <= outages.keys():
            effects.setdefault(min(outages[host] for host in needed[index]), []).append(case)
        else:
            kept[index] = case
    return [_with(case, effects[index]) if index in effects else case for index, case in kept.items()]


def _with(case: Case, explained: Sequence[Case]) -> Case:
    """Return the case with the others that it explains. Their repairs follow its own one."""
    # what would be a finding of its own says more than a single test that has failed
    findings = [other.summary for other in explained if other.finding.id]
    lines = (line for other in explained for line in (other.summary, *other.finding.explains))
    texts = dict.fromkeys([*findings, *case.finding.explains, *lines])
    repair = case.finding.repair
    # the other repairs follow from what the Engine knows, and a join of the gossip changes that
    if repair and not repair.restarts_docker and repair.commands[0][0] != JOIN_GOSSIP:
        others = [other.finding.repair for other in explained if other.finding.repair and other.finding.host == case.finding.host]
        repairs = [other_repair for other_repair in others if not other_repair.restarts_docker]
        commands = [command for step in (repair, *repairs) for command in step.commands]
        undo = [command for step in (*reversed(repairs), repair) for command in step.undo]
        repair = Repair(tuple(dict.fromkeys(commands)), tuple(dict.fromkeys(undo)))
    fix = text(repair, case.finding.fix) if case.finding.fix == text(case.finding.repair, "") else case.finding.fix
    # a service that lacks tasks is always named
    services = listed(list(dict.fromkeys(other.finding.subject for other in explained if other.kind == TASKS)))
    impact = f"{case.finding.impact}. It also affects {services}" if services else case.finding.impact
    finding = replace(case.finding, explains=tuple(texts), repair=repair, fix=fix, impact=impact)
    case = replace(case, ports=case.ports.union(*(other.ports for other in explained)))
    if not case.services:
        return replace(case, finding=finding, minor=False)
    symptoms = tuple(other.finding for other in explained)
    seen = [symptom.seen for symptom in symptoms]
    evidence = (*seen, *finding.evidence)
    return replace(case, finding=replace(finding, impact=case.finding.impact, evidence=evidence), symptoms=symptoms)
