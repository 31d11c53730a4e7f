# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The problems, the warnings and the impact of `state: absent`."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Any, NamedTuple

from ..._base.core.plan import Plan, Problem
from ..._cluster.membership.ports import MANAGEMENT_PORT
from ..rules.model import DATA_PATH, VRRP, PeerRule, parse_published, swarm_rules
from ..rules.plan import Observed, current_published, join_words, last_options
from ..ruleset.model import Ruleset
from ..ruleset.packet import Packet
from .commands import TO_KEEP, allow_commands
from .verdicts import Block, new_blocks, stays_blocked

STRANGER = "192.0.2.1"
"""An address that no rule names (RFC 5737)."""
NO_RULES = Ruleset()


class Way(NamedTuple):
    """The address of a peer, and the address and interface at which its packets arrive. These are "" if they are not known."""

    source: str
    destination: str = ""
    interface: str = ""

    @property
    def family(self) -> int:
        return 6 if ":" in self.source else 4


@dataclass(frozen=True)
class SwarmStatus:
    """What Docker reports on a node. `nodes` are the addresses of the live nodes, and empty if it cannot list them."""

    nodes: Collection[str] = ()
    is_manager: bool = False
    has_encrypted: bool = False
    has_cleartext: bool = True


@dataclass(frozen=True)
class Remaining:
    """The firewall of a node, with the `rulesets` of each address family. `unread` has the reason for a family without them."""

    member: SwarmStatus
    ways: Sequence[Way]
    rulesets: Mapping[int, Ruleset]
    unread: Mapping[int, str] = field(default_factory=dict)


class _Blocked(NamedTuple):
    rule: PeerRule
    packet: Packet
    block: Block

    @property
    def peer(self) -> str:
        return self.packet.destination if self.packet.from_host else self.packet.source


def with_consequences(planned: Plan[Observed], remaining: Remaining | None, published: Collection[tuple[int, str]]) -> Plan[Observed]:
    """Add what the removal opens and blocks to its plan. `remaining` is None outside of a swarm. `published` are Docker's ports."""
    if planned.problems:
        return planned
    found = planned.before
    impacts = list(_opened_limits(found, published))
    options = last_options(found)
    if remaining is None or not options.get("data_path_port"):
        return _with_impact(planned, impacts)
    rules = _needed_rules(options, remaining.member)
    if options["block_others"]:
        impacts += _opened_ports(rules, remaining)
    warnings = [*planned.warnings, *_unread(found.backend, rules, remaining)]
    blocked = [each for rule in rules for each in _blocked(rule, remaining, _packet)]
    if options.get("opens_output"):
        sent = _needed_rules(options, remaining.member, outgoing=True)
        blocked += [each for rule in sent for each in _blocked(rule, remaining, sent_packet)]
    certain = [each for each in blocked if each.block.is_certain]
    possible = [each for each in blocked if not each.block.is_certain]
    if possible:
        warnings.append(str(_problem(found.backend, "may block", possible)))
    if certain:
        return Plan(before=found, after=found, problems=(_problem(found.backend, "blocks", certain),), warnings=tuple(warnings))
    return replace(_with_impact(planned, impacts), warnings=tuple(warnings))


def _with_impact(planned: Plan[Observed], impacts: Sequence[str]) -> Plan[Observed]:
    """Give the last step what opens."""
    last = [replace(step, impact="; ".join(filter(None, (step.impact, *impacts)))) for step in planned.steps[-1:]]
    return replace(planned, steps=(*planned.steps[:-1], *last))


def _opened_limits(found: Observed, published: Collection[tuple[int, str]]) -> Iterator[str]:
    for limit in parse_published(current_published(found)):
        is_published = any(limit.covers(port, protocol) for port, protocol in published)
        service = "its service" if is_published else "a service that publishes it"
        yield f"port {limit.subject} opens, so any client can reach {service}"


def _needed_rules(options: Mapping[str, Any], member: SwarmStatus, outgoing: bool = False) -> list[PeerRule]:
    is_manager = member.is_manager if member.nodes else options["role"] == "manager"
    # a worker lists only the networks that it uses now
    is_encrypted = member.has_encrypted or (options["encrypted"] and not member.is_manager)
    # each node connects to the port of the managers
    rules = [rule for rule in swarm_rules(is_manager or outgoing, options["data_path_port"], is_encrypted) if not rule.ipsec]
    return [*rules, VRRP] if options["vrrp"] else rules


def _packet(rule: PeerRule, way: Way) -> Packet:
    return Packet(rule.protocol, rule.port or 0, way.source, way.destination, way.interface or None, source_port=None)


def sent_packet(rule: PeerRule, way: Way) -> Packet:
    """Return the packet of a rule that this host sends to a peer."""
    packet = Packet(rule.protocol, rule.port or 0, way.destination, way.source, outgoing=way.interface or None, source_port=None)
    return replace(packet, to_host=False, from_host=True, sent_by_program=rule.purpose not in DATA_PATH)


def _opened_ports(rules: Sequence[PeerRule], remaining: Remaining) -> Iterator[str]:
    way = next((way._replace(source=STRANGER) for way in remaining.ways if way.family == 4), Way(STRANGER))
    ruleset = remaining.rulesets.get(4, NO_RULES)
    opened = [rule.subject for rule in rules if rule.port and not stays_blocked(ruleset, _packet(rule, way))]
    if opened:
        yield f"hosts outside of the swarm can reach {join_words(opened)}"


def _unread(backend: str, rules: Sequence[PeerRule], remaining: Remaining) -> Iterator[str]:
    subjects = join_words([rule.subject for rule in rules])
    for family, reason in remaining.unread.items():
        sources = [way.source for way in remaining.ways if way.family == family]
        if sources:
            yield f"Make sure that {backend} allows {subjects} from {join_words(sources)}. The run cannot check it: {reason}."


def _blocked(rule: PeerRule, remaining: Remaining, packet_of: Callable[[PeerRule, Way], Packet]) -> list[_Blocked]:
    """Return the packets of a rule that lose their way. A block stays certain only if the swarm certainly sends the packet."""
    member = remaining.member
    # Docker does not report which address another node has for its data path
    has_own_path = rule.purpose in DATA_PATH and len({way.destination for way in remaining.ways if way.destination}) > 1
    knows_sources = bool(member.nodes) and not has_own_path
    of_nodes = {way.destination for way in remaining.ways if way.source in member.nodes}
    ways = [way for way in remaining.ways if not knows_sources or not of_nodes or way.destination in of_nodes]
    found = []
    for way in ways:
        packet = replace(packet_of(rule, way), ipsec=rule.purpose == "data-path" and not member.has_cleartext)
        found += [_Blocked(rule, packet, block) for block in new_blocks(remaining.rulesets.get(way.family, NO_RULES), packet)]
    closed = {each.peer for each in found if each.block.is_certain}
    in_use = closed.intersection(member.nodes)
    if has_own_path:
        in_use = closed if in_use and len(closed) == len(ways) else set()
    # of its peers, a node needs this port only on the managers
    if rule.port == MANAGEMENT_PORT and packet_of is sent_packet and len(closed) < len(ways):
        in_use = set()
    # the same run can remove the floating addresses
    if rule == VRRP:
        in_use = set()
    return [each if each.peer in in_use else each._replace(block=replace(each.block, is_certain=False)) for each in found]


def _traffic(blocked: Sequence[_Blocked]) -> Iterator[str]:
    for from_host, form in ((False, "{} from {}"), (True, "outgoing {} to {}")):
        found = [each for each in blocked if each.packet.from_host == from_host]
        if found:
            yield form.format(join_words([each.rule.subject for each in found]), join_words([each.peer for each in found]))


def _problem(backend: str, verb: str, blocked: Sequence[_Blocked]) -> Problem:
    commands = dict.fromkeys(command for each in blocked for command in allow_commands(backend, each.packet, each.block.end))
    reason = f"without the rules of the collection, {backend} {verb} {', and '.join(_traffic(blocked))}"
    fix = f"to keep the swarm connected, run this on the host: `{'; '.join(commands)}`.{TO_KEEP.get(backend, '')}"
    return Problem("firewall", reason, fix)
