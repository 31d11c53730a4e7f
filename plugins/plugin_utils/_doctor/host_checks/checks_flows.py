# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Judges the rules and routes at which connections end. What is probably intended is a hint, and has its fix, too."""

from collections.abc import Iterator, Sequence
from itertools import takewhile
from typing import NamedTuple

from ....module_utils._diagnosis.evidence.cluster import Cluster, HostState
from ....module_utils._diagnosis.flows import model as flows
from ....module_utils._diagnosis.flows.model import Flow, Obstacle, Passage
from ....module_utils._diagnosis.flows.owners import CROWDSEC, DOCKER, FAIL2BAN
from ....module_utils._firewall.ruleset.matches import inside
from ..findings.cases import NAMES, PORT, RULES, Case
from ..findings.model import HINT, Command, Finding, Note, listed


class Hit(NamedTuple):
    """A flow at one of its obstacles."""

    flow: Flow
    obstacle: Obstacle


def check_flows(cluster: Cluster) -> Iterator[Case]:
    """Report each rule or route once for its host, with all that ends there."""
    for host in cluster.active:
        by_cause: dict[str, list[Hit]] = {}
        for passage in host.passages:
            for hit in faults(host, passage):
                by_cause.setdefault(_cause(hit.obstacle), []).append(hit)
        # a case that others can explain must not fold under another rule of this host
        yield from sorted((case_of(host, hits) for hits in by_cause.values()), key=lambda case: case.proven)


def flow_hints(cluster: Cluster) -> Iterator[Note]:
    """Name what keeps some clients or servers away. That is often its purpose."""
    hosts: dict[tuple[str, str, tuple[str, ...]], list[Case]] = {}
    for host in cluster.active:
        # a rule can be intended for one direction only
        by_cause: dict[tuple[str, bool], list[Hit]] = {}
        fixed = {line for passage in host.passages for hit in faults(host, passage) for line in hit.obstacle.commands}
        for passage in host.passages:
            hits = [hit for hit in hits_of(passage) if not fixed.issuperset(hit.obstacle.commands)]
            if hits and passage.flow.kind not in (flows.NODE, flows.WAITING, flows.QUERY, flows.TRACED):
                by_cause.setdefault((_cause(hits[0].obstacle), passage.flow.is_inbound), []).extend(hits)
        for hits in by_cause.values():
            case = case_of(host, hits)
            finding = case.finding
            lines = tuple(command.line for command in finding.commands)
            text = f"{finding.seen}: {hits[0].obstacle.named_place}. If that is not intended: {finding.fix}"
            hosts.setdefault((finding.subject, text, lines), []).append(case)
    for (subject, text, lines), cases in hosts.items():
        names = [case.finding.host for case in cases]
        ports = frozenset(port for case in cases for port in case.ports)
        commands = tuple(Command(tuple(names), line) for line in lines)
        yield Note(HINT, listed(names), subject, text, is_failure=True, commands=commands, ports=ports)


def _cause(obstacle: Obstacle) -> str:
    """Return what identifies a cause. All routes into one interface are one, as the two /1 routes of OpenVPN."""
    return obstacle.interface or obstacle.place


def hits_of(passage: Passage) -> list[Hit]:
    """Return the obstacles, except the limits of the inventory and what Docker lacks."""
    return [Hit(passage.flow, each) for each in passage.obstacles if each.kind not in (flows.LIMITED, flows.LOST, flows.UNSERVED)]


def faults(host: HostState, passage: Passage) -> list[Hit]:
    """Return the obstacles up to the first one that can be intended."""
    if passage.flow.kind == flows.TRACED or any(obstacle.kind == flows.LIMITED for obstacle in passage.obstacles):
        return []
    return list(takewhile(lambda hit: _is_fault(host, *hit), hits_of(passage)))


def _is_fault(host: HostState, flow: Flow, obstacle: Obstacle) -> bool:
    if flow.kind == flows.LISTED:
        return True
    if flow.kind == flows.POSSIBLE:
        # no person has decided on such a ban
        return obstacle.owner in (FAIL2BAN, CROWDSEC) and _is_listed(host, flow.source)
    if flow.kind == flows.WAITING:
        return obstacle.kind == flows.DETOUR
    if flow.kind == flows.QUERY:
        # nameserver_fixes.py has the routes that affect only the host's own queries
        return bool(flow.incoming) or not obstacle.is_route or _stops_others(host, obstacle)
    if obstacle.is_selective:
        return False
    if not flow.is_inbound:
        # checks_routes.py reports a missing default route
        return bool(obstacle.place)
    if obstacle.is_route or obstacle.is_reply:
        # real connections test the way back to a node
        return flow.kind == flows.OUTSIDE or not obstacle.is_reply
    # Docker opens no port in the firewall for IPv6, and many hosts serve only IPv4 on purpose
    if obstacle.kind == flows.DENIED and (flow.is_ipv6 or _is_standalone(host, flow)):
        return False
    return flow.kind == flows.NODE or flow.is_ipv6 or all(passage.end for passage in host.passages_to(flow.named_port, flows.NODE))


def _stops_others(host: HostState, obstacle: Obstacle) -> bool:
    forwarded = (hit for passage in host.passages if passage.flow.incoming for hit in faults(host, passage))
    return any(_cause(hit.obstacle) == _cause(obstacle) for hit in forwarded)


def _is_listed(host: HostState, address: str) -> bool:
    return any(inside(address, passage.flow.sources) for passage in host.passages if passage.flow.kind == flows.LISTED)


def _is_standalone(host: HostState, flow: Flow) -> bool:
    return any(flow.named_port in container["ports"] and not container["task"] for container in host.evidence["containers"])


def case_of(host: HostState, hits: Sequence[Hit]) -> Case:
    """Return the case for the first obstacle, with the commands for all."""
    first = hits[0].obstacle
    own = [hit for hit in hits if _cause(hit.obstacle) == _cause(first)]
    inbound = [hit.flow for hit in hits if hit.flow.is_inbound]
    outbound = [hit.flow for hit in hits if not hit.flow.is_inbound]
    subjects, impacts, causes = [], [], set()
    if inbound:
        subjects.append(f"port {_distinct([flow.named_port for flow in inbound])}")
        is_claimed = first.kind == flows.MISDIRECTED and first.owner != DOCKER
        impacts.append(f"these clients {'reach another program, or none, on' if is_claimed else 'get no answer from'} this node")
        causes.add(PORT)
    if outbound:
        subjects.append("connections of containers to other networks")
        impacts.append("containers on this node do not reach these servers")
    if any(flow.kind == flows.QUERY for flow in outbound):
        causes.add(NAMES)
    lines = dict.fromkeys(line for hit in hits for line in hit.obstacle.commands)
    finding = Finding(
        id="F13" if first.is_route else "F63",
        host=host.name,
        subject=", ".join(subjects),
        seen=_seen(own),
        expected="each packet and its reply pass the host",
        cause=_distinct([hit.obstacle.named_place for hit in own]) or "no route matches",
        impact="; ".join(impacts),
        fix=". ".join(dict.fromkeys(hit.obstacle.advice for hit in hits)),
        commands=tuple(Command((host.name,), line) for line in lines),
        outside_docker=True,
    )
    # a damaged bridge or an incomplete change of a port can be the real cause
    is_at_bridge = first.is_route and any(hit.flow.is_inbound != hit.obstacle.is_reply for hit in hits)
    is_proven = not (is_at_bridge or first.kind == flows.NOT_FORWARDED or first.owner == DOCKER)
    # another nameserver can answer
    is_minor = all(hit.flow.kind == flows.QUERY for hit in hits)
    kind = PORT if first.is_route else RULES
    ports = frozenset((host.name, flow.named_port) for flow in inbound if not flow.is_ipv6)
    return Case(finding, kind, frozenset((host.name,)), causes=frozenset(causes), proven=is_proven, minor=is_minor, ports=ports)


def _seen(hits: Sequence[Hit]) -> str:
    by_effect: dict[str, list[str]] = {}
    for flow, obstacle in hits:
        by_effect.setdefault(obstacle.effect, []).append(_connections(flow))
    return "; ".join(f"{effect} (connections {_distinct(names)})" for effect, names in by_effect.items())


def _connections(flow: Flow) -> str:
    if flow.is_inbound:
        return "from other nodes" if flow.kind == flows.NODE else f"from {flow.client}"
    if flow.kind == flows.EGRESS:
        return "to outside servers"
    if flow.kind == flows.QUERY:
        return f"to nameserver {flow.destination}"
    return f"of {flow.service} to {flow.destination}:{flow.port}"


def _distinct(names: Sequence[str]) -> str:
    return listed(list(dict.fromkeys(names)))
