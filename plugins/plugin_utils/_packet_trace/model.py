# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a trace returns: hops, and the paths that they form."""

# pylint checks for Python 3.13, which evaluates annotations at once.
# pylint: disable=undefined-variable

from collections.abc import Generator, Iterable
from dataclasses import dataclass, replace
from typing import Any

from ...module_utils._base.core.errors import SwarmError
from ...module_utils._diagnosis.evidence.cluster import HostState
from ...module_utils._diagnosis.evidence.namespaces import is_hidden
from .._doctor.findings.cases import Case
from .._doctor.findings.model import Finding, Note
from .._doctor.findings.repairs import RESTART_FIX
from .._doctor.network_checks.checks_overlay import HIDDEN, HIDDEN_FIX

DEFAULT_FIX, CONNECTION = "Run the playbook doctor", "connection"


@dataclass(frozen=True)
class Hop:
    """One lookup: where the packet is, what was looked up there, and what came back.

    The packet ends at a hop with a `symptom`, which the findings of the doctor can explain. Its finding has the fix for all other cases.
    `counter` is the name of the counter of the kernel that shows the packets at this hop.
    """

    host: str
    lookup: str
    found: str
    symptom: Case | None = None
    counter: str = ""

    def shown(self) -> dict[str, Any]:
        """Return the hop as JSON."""
        return {"host": self.host, "lookup": self.lookup, "found": self.found, "ok": self.symptom is None}


type Steps[Value] = Generator[Hop, None, Value]
"""Hops, and what they lead to. Nothing runs after a hop where the packet ends, since `follow` stops there."""


@dataclass(frozen=True)
class ProbeConnections:
    """TCP connections that test a path. They start in a `namespace` of dockerd, or on the host itself ("")."""

    host: str
    source: str
    namespace: str
    address: str
    port: int
    count: int
    published: bool = False

    def shown(self) -> dict[str, Any]:
        """Return the request as an option of the module that sends it."""
        return dict(vars(self))


@dataclass(frozen=True)
class Path:
    """One path from a source to a destination. `cause` is the finding that explains why the packet does not arrive, if there is one."""

    source: str
    to: str
    hops: tuple[Hop, ...]
    request: ProbeConnections | None = None
    cause: Finding | None = None
    unchecked: str = ""
    """Why no host can send the `request`."""
    entrance: tuple[str, str] | None = None
    """The host and the published port through which it leads."""
    doubts: tuple[Note, ...] = ()
    """What the doctor reports about this port, although no hop shows it."""

    @property
    def arrives(self) -> bool:
        return self.hops[-1].symptom is None

    @property
    def problem(self) -> Finding | None:
        """Return the finding with the fix."""
        end = self.hops[-1].symptom
        return self.cause or (end.finding if end else None)

    @property
    def fix(self) -> str:
        """Return how to let the packet arrive."""
        return self.problem.whole_fix if self.problem else ""

    def shown(self) -> dict[str, Any]:
        """Return the path as JSON."""
        hops = [hop.shown() for hop in self.hops]
        finding = self.cause.shown() if self.cause else None
        advice = {"finding": finding, "fix": self.fix, "hints": [note.shown() for note in self.doubts]}
        return {"from": self.source, "to": self.to, "arrives": self.arrives, "hops": hops, **advice}

    def explained(self, cases: Iterable[Case]) -> Path:
        """Return the path with the first finding that explains where it ends."""
        end = self.hops[-1].symptom
        if not end:
            return self
        if end.proven or end.finding.commands:
            # the hop knows its rule or route, and another one on this host is not its cause
            cases = [case for case in cases if not case.proven and case.finding.id != end.finding.id and case.explains(end)]
        own = end.finding if end.finding.id else None
        return replace(self, cause=next((case.finding for case in cases if _explains(case, end) or self._is_tested_by(case)), own))

    def _is_tested_by(self, case: Case) -> bool:
        return self.hops[-1].lookup == CONNECTION and self.entrance in case.ports


def follow[Value](steps: Steps[Value]) -> tuple[tuple[Hop, ...], Value | None]:
    """Return the hops up to the one where the packet ends, and what they lead to (None if it ends)."""
    hops: list[Hop] = []
    while not hops or hops[-1].symptom is None:
        try:
            hops.append(next(steps))
        except StopIteration as end:
            value: Value = end.value
            return tuple(hops), value
    return tuple(hops), None


def ends(
    host: str, lookup: str, found: str, kind: str = "", fix: str = DEFAULT_FIX, other: str = "", network: str = "", subject: str = ""
) -> Hop:
    """Return the hop where a packet ends.

    Findings of the doctor of this `kind` can explain it. With a `subject`, only those about it.
    """
    finding = Finding("", host, subject, found, "", "", "", fix)
    return Hop(host, lookup, found, Case(finding, kind, frozenset((host, other)) - {""}, frozenset((network,)) - {""}))


def ends_without(host: HostState, lookup: str, what: str, kind: str, network: str) -> Hop:
    """Return the end of a path at a missing namespace. Raises SwarmError if it only was not found, which says nothing about the packet."""
    if network in host.networks and is_hidden(host.networks[network], host.namespaces):
        raise SwarmError(f"{host.name}: cannot trace network {network}: {HIDDEN}. {HIDDEN_FIX}.")
    return ends(host.name, lookup, f"{what} is missing", kind, RESTART_FIX, network=network)


def _explains(case: Case, end: Case) -> bool:
    """Return whether a finding is the cause of the end of a path, or the same problem."""
    found, own = case.finding, end.finding
    if case.kind == end.kind and found.host in (own.host, "swarm") and case.hosts <= end.hosts:
        if own.subject:
            return found.subject == own.subject
        if not case.networks or not end.networks or case.networks & end.networks:
            return True
    return case.explains(end)
