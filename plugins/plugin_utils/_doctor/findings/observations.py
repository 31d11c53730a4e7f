# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Turns what the tasks wait for, and whom they try to reach, into findings, hints and evidence.

Much of it is normal in a swarm that works: a standby waits for a lock, and a job uses up its CPU
limit. So only a FAULT is always a finding. The rest counts when the service has a symptom.
"""

from collections.abc import Iterable, Iterator, Sequence, Set
from dataclasses import dataclass, replace
from enum import IntEnum

from .cases import CHECK, REQUEST, TASKS, Case
from .model import HINT, IMAGE, UNKNOWN, Finding, Note, listed

HINTS_FOR_EACH_SERVICE = 3


class Weight(IntEnum):
    """How much an observation proves."""

    FAULT = 0
    """A finding."""
    SUSPECT = 1
    """A hint, and the probable cause of a symptom."""
    LIKELY = 2
    """Usually harmless, but the probable cause of a symptom."""
    DETAIL = 3
    """Only evidence for a symptom."""


@dataclass(frozen=True)
class Observation:
    """Something about a task of `service` on `host`.

    `subject` is empty if the problem is the service itself.
    """

    id: str
    weight: Weight
    seen: str
    cause: str
    fix: str
    impact: str = "its requests fail or hang, although its task runs"
    subject: str = ""
    service: str = ""
    host: str = ""


@dataclass(frozen=True)
class Group:
    """The observations with the same cause. The `first` one has the most weight."""

    first: Observation
    subject: str
    services: Sequence[str]
    hosts: Sequence[str]

    @property
    def text(self) -> str:
        return f"{self.first.seen}: {self.first.cause}"

    @property
    def line(self) -> str:
        return f"{listed(self.services)} on {listed(self.hosts)}: {self.text}"


def grouped(observations: Iterable[Observation]) -> list[Group]:
    """Merge what the replicas of a service, or the users of a file system, have in common."""
    same: dict[tuple[str, str], list[Observation]] = {}
    for observation in sorted(observations, key=lambda observation: observation.weight):
        subject = observation.subject or f"service {observation.service}"
        same.setdefault((subject, observation.cause), []).append(observation)
    groups = []
    for (subject, _cause), members in same.items():
        services = sorted({member.service for member in members})
        groups.append(Group(members[0], subject, services, sorted({member.host for member in members})))
    return groups


def faults(groups: Iterable[Group]) -> Iterator[Case]:
    """Return a case for each fault. It explains the symptoms of its own services only."""
    for group in groups:
        first = group.first
        if first.weight != Weight.FAULT:
            continue
        host = group.hosts[0]
        seen = first.seen
        if len(group.hosts) > 1:
            host = "swarm"
            seen = f"on {listed(group.hosts)}, {seen}"
        impact = f"service {listed(group.services)}: {first.impact}" if first.subject else first.impact
        yield Case(
            Finding(first.id, host, group.subject, seen, "", first.cause, impact, first.fix),
            TASKS,
            causes=frozenset((CHECK,) if first.id == IMAGE else (TASKS, REQUEST, CHECK)),
            proven=True,
            suspects=frozenset(group.hosts),
            services=frozenset(group.services),
        )


def with_observations(case: Case, groups: Sequence[Group], troubled: Set[str]) -> Case:
    """Add the observations about the services of a case. A suspect can be a cause that is not known.

    The `troubled` services have cases of their own, which show their observations.
    """
    weights = (Weight.SUSPECT,) if case.proven else (Weight.SUSPECT, Weight.LIKELY, Weight.DETAIL)
    related = []
    others = []
    for group in groups:
        if troubled.isdisjoint(group.services):
            others.append(group)
        elif case.services.intersection(group.services) and group.first.weight in weights:
            related.append(group)
    finding = case.finding
    if related and related[0].first.weight != Weight.DETAIL and finding.cause.startswith(UNKNOWN):
        suspect = related.pop(0)
        fix = f"{suspect.first.fix}. If that is not the cause: {finding.fix}"
        finding = replace(finding, cause=f"{UNKNOWN} for certain. {suspect.line}", fix=fix)
    if case.kind == CHECK:
        # a request can pass a proxy, and need a database
        related += [group for group in others if group.first.weight in (Weight.SUSPECT, Weight.LIKELY)]
    lines = [group.line for group in related]
    evidence = (*finding.evidence, *lines)
    return replace(case, finding=replace(finding, evidence=evidence))


def hints(groups: Iterable[Group], cases: Iterable[Case]) -> Iterator[Note]:
    """Return the suspects that no finding shows."""
    shown = {service for case in cases for service in case.services}
    subjects: list[str] = []
    for group in groups:
        if group.first.weight != Weight.SUSPECT or shown.intersection(group.services):
            continue
        subjects.append(group.subject)
        if subjects.count(group.subject) <= HINTS_FOR_EACH_SERVICE:
            yield Note(HINT, listed(group.hosts), group.subject, f"{group.text}. {group.first.fix}", is_failure=True)
