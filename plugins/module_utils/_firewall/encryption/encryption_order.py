# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Judges Docker's rules for encrypted networks by their effect, and plans where they must stand. Pure.

The last rule that sets the mark of a packet wins, and the first one that accepts a packet ends its way. So a rule can be present and have
no effect. The guard, the module `firewall` and the doctor all judge with this file.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from functools import partial
from typing import NamedTuple

from ..._base.core.plan import Problem
from ..._cluster.membership.ports import IPSEC_MARK
from ..ruleset.chain_walk import Way, walk_chain
from ..ruleset.iptables import SavedChain, parse_rule, split_table
from ..ruleset.matches import Match, all_hold
from ..ruleset.model import Chain, Rule, Ruleset
from ..ruleset.packet import Packet
from ..ruleset.walk import Outcome
from .docker_encryption import DROPPING, MARKING, RuleKey, encryption_rules

HOOKS = {MARKING: "OUTPUT", DROPPING: "INPUT"}
OUTER_POSITIONS = 8
"""Each tried position costs a walk. So in a long chain, only this many at each end are tried."""
_OVERRULED, _UNMARKED, _MARKED = range(3)
_MARKS_ALL = f"-A OUTPUT -j MARK --set-xmark {IPSEC_MARK:#x}/0xffffffff"


class Tunnel(NamedTuple):
    """The way of VXLAN packets to another node. A value that is "" is not known."""

    source: str = ""
    destination: str = ""
    interface: str = ""


class Correction(NamedTuple):
    """A rule of Docker that is missing or has no effect. `cause` is the rule that overrules it.

    `lines` are the input of iptables-restore. They are empty if no position helps.
    """

    key: RuleKey
    lines: str
    cause: str = ""

    def describe(self, network: str = "") -> str:
        """Return a line for the plan or the journal."""
        subject, rule, cause = self._words(network)
        if not self.lines:
            return str(self.problem(network))
        if self.cause:
            return f"{subject}: new position for {rule}, because {cause} overruled it"
        return f"{subject}: restored {rule}"

    def problem(self, network: str = "") -> Problem:
        """Return the harm of a rule that no position of Docker's rule overcomes."""
        subject, rule, cause = self._words(network)
        reason = f"it can send cleartext without the tables of the guard: {cause} overrules {rule}, in any position"
        return Problem(subject, reason, "exclude its UDP port from your rule")

    def _words(self, network: str) -> tuple[str, str, str]:
        subject = f"network {network}" if network else f"the network with VNI {self.key.vni}"
        rule = "the rule of Docker that encrypts its packets" if self.key.table == MARKING else "the rule of Docker that drops cleartext"
        return subject, rule, f"`-t {self.key.table} {self.cause}`"


class Marking(NamedTuple):
    """The effect of the rules on the way without assumptions, and on the worst way. The lower of two markings is the worse one.

    `cause` is the last rule that has set another mark, or has ended the way without one.
    """

    plain: int
    worst: int
    cause: str = ""

    @property
    def rank(self) -> tuple[int, int]:
        return self.plain, self.worst

    @property
    def is_marked(self) -> bool:
        return self.plain == _MARKED

    @property
    def is_overruled(self) -> bool:
        return self.plain == _OVERRULED


class Table:
    """The table of one of Docker's two rules. `lines` are those of its built-in chain, which a plan changes."""

    def __init__(self, saved: str, name: str) -> None:
        chains = split_table(saved, name)
        policy, self.lines = chains.pop(HOOKS[name], SavedChain("", []))
        self._base = Chain("iptables", name, HOOKS[name], tuple, policy=policy or "ACCEPT")
        self._ruleset = Ruleset(tuple(Chain("iptables", name, own, partial(self.rules, chain.lines)) for own, chain in chains.items()))
        self._parsed: dict[str, Rule] = {}

    def walk(self, lines: Sequence[str], packet: Packet) -> Outcome:
        """Follow a packet as if the built-in chain had these lines."""
        return Outcome(walk_chain(self._ruleset, self._with(lines), [Way(packet)]))

    def reachable_rules(self) -> list[Rule]:
        return [rule for chain in self._ruleset.reachable(self._with(self.lines)) for rule in chain.rules]

    def rules(self, lines: Sequence[str]) -> Iterator[Rule]:
        """Parse the lines, except those that only deny packets: they cause no cleartext, and a host can have thousands of them."""
        for line in lines:
            if line.endswith(" -j DROP") or " -j REJECT" in line:
                continue
            if line not in self._parsed:
                self._parsed[line] = parse_rule(line)
            yield self._parsed[line]

    def _with(self, lines: Sequence[str]) -> Chain:
        return replace(self._base, parse=partial(self.rules, lines))


def plan_corrections(saved: str, family: int, tunnels: Sequence[Tunnel], lost: Mapping[RuleKey, str]) -> Iterator[Correction]:
    """Plan the return of the `lost` rules, and the move of those without an effect. Each position counts on the corrections before it."""
    rules = {**lost, **encryption_rules(saved, family)}
    tables = {table: Table(saved, table) for table in {key.table for key in rules}}
    for key, rule in sorted(rules.items()):
        table, hook, line = tables[key.table], HOOKS[key.table], f"-A {rule}"
        lines = table.lines
        place = _place_marking if key.table == MARKING else _place_dropping
        position, cause = place(table, line, key.vni, tunnels)
        if position is None:
            if cause:
                yield Correction(key, "", cause)
            continue
        others = [other for other in lines if other != line]
        removals = [f"-D {rule}"] * (len(lines) - len(others))
        addition = f"-I {hook} {position + 1}{rule.removeprefix(hook)}"
        # Without a number, the rule also follows one that a script has added since the reading.
        if key.table == MARKING and position == len(others):
            addition = line
        table.lines = [*others[:position], line, *others[position:]]
        yield Correction(key, "\n".join([f"*{key.table}", *removals, addition, "COMMIT", ""]), cause)


def _place_marking(table: Table, line: str, vni: int, tunnels: Sequence[Tunnel]) -> tuple[int | None, str]:
    """Return the new index of a marking rule (None if it stays), and the rule that overrules it now."""
    others = [other for other in table.lines if other != line]
    packets = sent_packets(table, tunnels, _port(line), vni)
    if line not in table.lines:
        position = better_position(table, others, packets)
        return (len(others) if position is None else position), ""
    # Docker's rule applies to its own packets, also if it has a match that is unknown
    current = worst_marking(table, [_MARKS_ALL if other == line else other for other in table.lines], packets)
    if current.worst == _MARKED:
        return None, ""
    position = better_position(table, others, packets, current)
    if position is None and current.is_marked:
        return None, ""
    return position, current.cause


def _place_dropping(table: Table, line: str, vni: int, tunnels: Sequence[Tunnel]) -> tuple[int | None, str]:
    """Return the same for a rule that drops cleartext. It belongs before each rule that can accept such a packet, from any address."""
    if line not in table.lines:
        return 0, ""
    earlier = table.lines[: table.lines.index(line)]
    if not any(table.rules(earlier)):
        return None, ""
    for interface in sorted({tunnel.interface for tunnel in tunnels} or {""}):
        packet = Packet("udp", _port(line), incoming=interface, vni=vni, sent_by_program=False)
        for way in table.walk(earlier, packet).ways:
            if not way.denied and way.left_at and way.left_at.rule:
                return 0, way.left_at.rule.text
    return None, ""


def _port(line: str) -> int:
    port = parse_rule(line).value("port")
    return int(port) if port.isdigit() else 0


def sent_packets(table: Table, tunnels: Sequence[Tunnel], port: int, vni: int) -> list[Packet]:
    """Return a VXLAN packet for each group of tunnels that the rules can tell apart."""
    matches = [match for rule in table.reachable_rules() for match in rule.on("destination")]
    groups = {}
    for tunnel in tunnels or [Tunnel()]:
        matched = _results(matches, tunnel) if matches else ()
        groups[tunnel.source, tunnel.interface, matched] = tunnel
    packet = Packet("udp", port, vni=vni, from_host=True, to_host=False, sent_by_program=False, mark=0, connmark=0)
    return [replace(packet, source=way.source, destination=way.destination, outgoing=way.interface) for way in groups.values()]


def _results(matches: Sequence[Match], tunnel: Tunnel) -> tuple[bool | None, ...]:
    packet = Packet("udp", destination=tunnel.destination)
    return tuple(match.holds(packet, {}) for match in matches)


def worst_marking(table: Table, lines: Sequence[str], packets: Sequence[Packet]) -> Marking:
    """Follow the packets through the table mangle, and return the worst result. A mark in POSTROUTING comes too late to matter."""
    outcomes = []
    for packet in packets:
        first = table.walk(lines, packet)
        outcomes.append(first)
        # later packets can get the mark that the first one has saved in the connection
        if first.plain.packet.connmark:
            outcomes.append(table.walk(lines, replace(packet, connmark=first.plain.packet.connmark)))
    return min(map(_marking, outcomes))


def better_position(table: Table, lines: Sequence[str], packets: Sequence[Packet], current: Marking | None = None) -> int | None:
    """Return the last index at which a marking rule has the best effect. None if it has none, or no better one than `current`."""
    with_any_mark = [replace(packet, mark=None, connmark=None) for packet in packets]
    exits = {rule.text for rule in table.rules(lines) if rule.target and _can_apply(rule, with_any_mark)}
    positions = [index for index, line in enumerate(lines) if line in exits]
    best = None
    best_rank = current.rank if current else (_OVERRULED, _OVERRULED)
    for position in sorted({*positions[:OUTER_POSITIONS], *positions[-OUTER_POSITIONS:], len(lines)}, reverse=True):
        marking = worst_marking(table, [*lines[:position], _MARKS_ALL, *lines[position:]], packets)
        if marking.is_marked and marking.rank > best_rank:
            best, best_rank = position, marking.rank
        if marking.worst == _MARKED:
            break
    return best


def _can_apply(rule: Rule, packets: Sequence[Packet]) -> bool:
    return any(all_hold(rule.matches, packet, {}) is not False for packet in packets)


def _marking(outcome: Outcome) -> Marking:
    plain = outcome.plain
    worst = min([plain, *(way for way in outcome.ways if not way.denied)], key=_effect)
    effect = _effect(plain)
    way = worst if effect == _MARKED else plain
    rules = (place.rule for place in (way.marked_by, way.decided_by, way.left_at) if place)
    return Marking(effect, _effect(worst), next((rule.text for rule in rules if rule), ""))


def _effect(way: Way) -> int:
    """Rate a way. A packet without any mark stays encrypted if the guard has marked it inside of its network."""
    if way.packet.mark == IPSEC_MARK:
        return _MARKED
    return _UNMARKED if way.packet.mark == 0 else _OVERRULED
