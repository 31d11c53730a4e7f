# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The evidence of each finding: what Docker and the kernel say on its nodes, and how these differ from the nodes that work."""

from collections.abc import Iterator, Sequence
from dataclasses import replace

from ...module_utils._base.core.table import Document
from ...module_utils._diagnosis.evidence.cluster import Cluster, HostState
from ...module_utils._diagnosis.evidence.errors import pattern_of, shortened
from .findings.cases import CHECK, NODE, TASKS, Case
from .findings.differences import OF_NETWORK, OF_ORIGIN, OF_RUNTIME, differences, ranked, state_of
from .findings.model import ADDRESS, IMAGE, LIMIT, NAME, UNKNOWN, Finding, duration
from .findings.relevance import Relevance

FIRST_LINES, ALL_LINES = 10, 40
"""How many lines the report shows at most, and how many with -v."""
OF_DEFINITION = (
    LIMIT,
    IMAGE,
    NAME,
    ADDRESS,
    "F183",
    "F184",
    "F187",
    "F188",
    "F189",
    "F200",
    "F201",
    "F202",
    "F203",
    "F204",
    "F191",
    "F210",
)
"""The cause of these findings is in a service or in the inventory, so the errors of its nodes would only distract."""
MAX_SUSPECTS = 5
RECENT_SECONDS, BEFORE_SECONDS = 600.0, 60.0
"""How old an error can be if the beginning of the problem is not known, and how long it can be before a known beginning."""


def investigate(cluster: Cluster, cases: Sequence[Case]) -> list[Finding]:
    """Return the findings with their evidence."""
    affected = {name for case in cases for name in _names(case)}
    return [_with_evidence(cluster, case, affected) for case in cases]


def _names(case: Case) -> frozenset[str]:
    return case.suspects or frozenset(case.finding.host.split(", "))


def _with_evidence(cluster: Cluster, case: Case, affected: set[str]) -> Finding:
    if case.finding.id in OF_DEFINITION:
        return case.finding
    read = [host for host in cluster.hosts if state_of(host)]
    suspects = [host for host in read if host.name in _names(case)]
    others = [host for host in read if host not in suspects and host.active]
    healthy = [host for host in others if host.name not in affected] or others
    if len(case.peers) == 1:
        # nothing says which end of the only pair has the fault
        suspects += [host for host in read if host.name in case.peers]
        healthy = [host for host in healthy if host not in suspects]
    # without a node that works, the one that differs from all others is the best guess
    compared = [(host, healthy or [other for other in read if other is not host]) for host in suspects[:MAX_SUSPECTS]]
    errors = [line for _time, line in sorted(error for host, _others in compared for error in _errors(host, healthy, case))]
    runtime = case.kind in (TASKS, NODE, CHECK)
    parts: Sequence[str] = (*OF_RUNTIME, "interfaces", "network parameters") if runtime else OF_NETWORK
    if case.proven and case.finding.id != "F110":
        # its cause is exact. But a node can be why a program fails
        parts = ()
    elif case.kind != NODE and case.finding.repair and case.finding.repair.commands:
        parts = OF_ORIGIN
    found = [difference for host, references in compared for difference in differences(host, references, parts)]
    symptom = " ".join((case.finding.seen, case.finding.cause, *case.finding.evidence, *errors))
    relevance = Relevance(case.finding, runtime)
    related = {str(difference) for difference in found if relevance.of_difference(difference)}
    related.update(case.finding.evidence, filter(relevance.of_error, errors))
    differing = [str(difference) for difference in ranked(found, parts, symptom)]
    for lines in (errors, differing):
        lines.sort(key=lambda line: line not in related)
    if runtime:
        evidence = _mixed((case.finding.evidence, errors, differing), (1, 1, 1))
    else:
        is_unknown = case.finding.cause.startswith(UNKNOWN)
        drops = [line for host, _others in compared if is_unknown for line in _drops(host, healthy)]
        related.update(drops)
        # where packets are lost, most errors of the Engine are only its timeouts
        evidence = _mixed((drops, case.finding.evidence, differing, errors), (2, 2, 2, 1))
    return replace(case.finding, evidence=evidence, background=frozenset(evidence) - related)


def _mixed(sources: Sequence[Sequence[str]], shares: Sequence[int]) -> tuple[str, ...]:
    """Mix the lines of the sources. Each gets its share of the first lines, and the others can use what it leaves."""
    places = ((place, number) for number, lines in enumerate(sources) for place in range(len(lines)))
    turns = sorted(places, key=lambda turn: (turn[0] / shares[turn[1]], turn[1]))
    ordered = (sorted(part, key=lambda turn: turn[::-1]) for part in (turns[:FIRST_LINES], turns[FIRST_LINES:ALL_LINES]))
    return tuple(sources[number][place] for part in ordered for place, number in part)


def _drops(host: HostState, healthy: Sequence[HostState]) -> Iterator[str]:
    """Yield the rules that have dropped packets during the tests. One that does so on all working nodes, too, says nothing."""
    own, *others = (node.evidence["details"].get("drops") or {} for node in (host, *healthy))
    for rule in sorted(own, key=lambda rule: -own[rule]):
        if not others or not all(rule in other for other in others):
            yield f"{host.name}: during the tests, the counter of `{shortened(rule)}` rose by {own[rule]}"


def _journal(host: HostState) -> Sequence[Document]:
    errors: Sequence[Document] = (host.evidence.get("details") or {}).get("errors") or ()
    return errors


def _errors(host: HostState, healthy: Sequence[HostState], case: Case) -> Iterator[tuple[float, str]]:
    """Yield the errors of a host since its problem began, each with its first time. One that all working nodes have, too, says nothing."""
    known = [{pattern_of(error["text"]) for error in _journal(other)} for other in healthy]
    own = [error for error in _journal(host) if not known or not all(pattern_of(error["text"]) in patterns for patterns in known)]
    now = float(host.evidence["clock"])
    since = now - min(RECENT_SECONDS if case.age is None else case.age + BEFORE_SECONDS, case.running_for)
    if host.engine.get("error"):
        # the last words of the Engine, however old they are
        since = max((error["last"] for error in own if error["source"] != "kernel"), default=now) - BEFORE_SECONDS
    for error in own:
        if error["last"] >= since:
            age = duration(now - error["first"])
            when = f"{age} ago" if error["count"] == 1 else f"{error['count']} times in {age}"
            yield max(error["first"], since) - host.skew, f"{host.name} {error['source']}, {when}: {error['text']}"
