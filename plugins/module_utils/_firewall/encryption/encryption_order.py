# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Judges Docker's rules for encrypted networks by their effect, and plans where they must stand. Pure.

The last rule that sets the mark of a packet wins, and the first one that accepts a packet ends its way. So a rule can be present and have
no effect. The guard, the module `firewall` and the doctor all judge with this file.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import lru_cache
from typing import NamedTuple

from ..._cluster.membership.ports import IPSEC_MARK
from .docker_encryption import DROPPING, MARKING, RuleKey, encryption_rules
from .packet_path import MAX_DEPTH, Packet, Rule, Ruleset, inside, masked, parse_rule

Chains = Mapping[str, Sequence[str]]
"""The lines of iptables-save for one table, by chain."""
HOOKS = {MARKING: "OUTPUT", DROPPING: "INPUT"}
ACCEPTING = ("ACCEPT", "NFQUEUE")
_OVERRULED, _UNMARKED, _PROBABLE, _CERTAIN = range(4)
_MARKS_ALL = f"-A OUTPUT -j MARK --set-xmark {IPSEC_MARK:#x}/0xffffffff"
_DESTINATION = re.compile(r" -d (\S+)")
_WITHOUT_SETS = Ruleset({}, {}, {}, {})
_parsed = lru_cache(maxsize=4096)(parse_rule)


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
        subject = f"network {network}" if network else f"the network with VNI {self.key.vni}"
        rule = "the rule of Docker that encrypts its packets" if self.key.table == MARKING else "the rule of Docker that drops cleartext"
        cause = f"`-t {self.key.table} {self.cause}`"
        if not self.lines:
            return (
                f"{subject} can send cleartext without the tables of the guard: {cause} overrules {rule}, in any position. "
                "Exclude its UDP port from your rule."
            )
        if self.cause:
            return f"{subject}: new position for {rule}, because {cause} overruled it"
        return f"{subject}: restored {rule}"


@dataclass(frozen=True)
class Marking:
    """The mark of a packet and of its connection. `cause` is the last rule that has set the mark, or has ended the way without one.

    `doubt` is a later rule that changes the mark, but depends on more than the packet. `accepted` packets pass no further rule.
    """

    mark: int = 0
    connection: int = 0
    cause: str = ""
    doubt: str = ""
    accepted: bool = False


def read_chains(saved: str, table: str) -> dict[str, list[str]]:
    """Return the lines of one table by chain, from the output of iptables-save."""
    section = f"\n{saved}".partition(f"\n*{table}\n")[2].partition("\nCOMMIT")[0]
    chains: dict[str, list[str]] = {}
    for line in section.splitlines():
        if line.startswith("-A "):
            chains.setdefault(line.split(" ", 2)[1], []).append(line)
    return chains


def plan_corrections(saved: str, family: int, tunnels: Sequence[Tunnel], lost: Mapping[RuleKey, str]) -> Iterator[Correction]:
    """Plan the return of the `lost` rules, and the move of those without an effect. Each position counts on the corrections before it."""
    rules = {**lost, **encryption_rules(saved, family)}
    tables = {table: read_chains(saved, table) for table in {key.table for key in rules}}
    for key, rule in sorted(rules.items()):
        chains, hook, line = tables[key.table], HOOKS[key.table], f"-A {rule}"
        lines = chains.setdefault(hook, [])
        place = _place_marking if key.table == MARKING else _place_dropping
        position, cause = place(chains, line, key.vni, tunnels)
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
        chains[hook] = [*others[:position], line, *others[position:]]
        yield Correction(key, "\n".join([f"*{key.table}", *removals, addition, "COMMIT", ""]), cause)


def _place_marking(chains: Chains, line: str, vni: int, tunnels: Sequence[Tunnel]) -> tuple[int | None, str]:
    """Return the new index of a marking rule (None if it stays), and the rule that overrules it now."""
    lines = chains[HOOKS[MARKING]]
    others = {**chains, HOOKS[MARKING]: [other for other in lines if other != line]}
    packets = sent_packets(chains, tunnels, _port(line), vni)
    if line not in lines:
        position = better_position(others, packets)
        return (len(lines) if position is None else position), ""
    current = worst_marking(chains, packets)
    if _rank(current) == _CERTAIN:
        return None, ""
    position = better_position(others, packets, current)
    if current.mark != IPSEC_MARK:
        return position, current.cause
    return (None, "") if position is None else (position, current.doubt)


def _place_dropping(chains: Chains, line: str, vni: int, tunnels: Sequence[Tunnel]) -> tuple[int | None, str]:
    """Return the same for a rule that drops cleartext. It belongs before each rule that can accept such a packet, from any address."""
    lines = chains[HOOKS[DROPPING]]
    if line not in lines:
        return 0, ""
    for interface in sorted({tunnel.interface for tunnel in tunnels} or {""}):
        packet = Packet("udp", _port(line), incoming=interface, vni=vni, sent_by_program=False)
        for rule in _rules(lines[: lines.index(line)]):
            if _can_accept(chains, rule, packet, 0):
                return 0, rule.text
    return None, ""


def _port(line: str) -> int:
    return next((int(value) for option, value, _negated in _parsed(line).matches if option == "--dport" and value.isdigit()), 0)


def sent_packets(chains: Chains, tunnels: Sequence[Tunnel], port: int, vni: int) -> list[Packet]:
    """Return a VXLAN packet for each group of tunnels that the rules can tell apart."""
    subnets = _DESTINATION.findall("\n".join(rule.text for lines in chains.values() for rule in _rules(lines)))
    groups = {}
    for tunnel in tunnels or [Tunnel()]:
        matched = tuple(inside(tunnel.destination, subnet) for subnet in subnets)
        groups[tunnel.source, matched] = tunnel
    packet = Packet("udp", port, vni=vni, from_host=True, to_host=False, sent_by_program=False)
    return [replace(packet, source=way.source, destination=way.destination, outgoing=way.interface) for way in groups.values()]


def worst_marking(chains: Chains, packets: Sequence[Packet]) -> Marking:
    """Follow the packets through the table mangle, and return the worst result. A mark in POSTROUTING comes too late to matter."""
    results = []
    for packet in packets:
        first = _follow(chains, HOOKS[MARKING], packet, Marking(), 0)
        # later packets can get the mark that the first one has saved in the connection
        later = _follow(chains, HOOKS[MARKING], packet, Marking(connection=first.connection), 0)
        results += [first, later]
    return min(results, key=_rank)


def better_position(chains: Chains, packets: Sequence[Packet], current: Marking | None = None) -> int | None:
    """Return the last index in OUTPUT at which a marking rule has the best effect. None if it has none, or no better one than `current`."""
    lines = chains.get(HOOKS[MARKING], ())
    ends = (*ACCEPTING, "RETURN", *chains)
    positions = [index for index, line in enumerate(lines) if line.rpartition(" -j ")[2].partition(" ")[0] in ends or " -g " in line]
    best = None
    best_rank = max(_rank(current or Marking()), _UNMARKED)
    for position in reversed([*positions, len(lines)]):
        with_marking = [*lines[:position], _MARKS_ALL, *lines[position:]]
        tried = {**chains, HOOKS[MARKING]: with_marking}
        rank = _rank(worst_marking(tried, packets))
        if rank > best_rank:
            best, best_rank = position, rank
    return best


def _rank(marking: Marking) -> int:
    """Rate a result. A packet without any mark stays encrypted if the guard has marked it inside of its network."""
    if marking.mark == IPSEC_MARK:
        return _PROBABLE if marking.doubt else _CERTAIN
    return _OVERRULED if marking.mark else _UNMARKED


def _rules(lines: Sequence[str]) -> Iterator[Rule]:
    """Parse the lines, except those that only deny packets: they cause no cleartext, and a host can have thousands of them."""
    return (_parsed(line) for line in lines if not line.endswith(" -j DROP") and " -j REJECT" not in line)


def _follow(chains: Chains, chain: str, packet: Packet, state: Marking, depth: int) -> Marking:
    for rule in _rules(chains[chain] if chain in chains and depth < MAX_DEPTH else ()):
        if packet.mark != state.mark:
            packet = replace(packet, mark=state.mark)
        matched = _WITHOUT_SETS.matches(rule, packet)
        if matched is False:
            continue
        after = _apply(rule, state)
        if rule.target in chains:
            after = _follow(chains, rule.target, packet, state, depth + 1)
        if not matched:
            doubt = after.doubt if after.mark == state.mark else after.cause
            state = replace(state, doubt=doubt)
        elif after.accepted or rule.leaves_chain:
            return replace(after, cause=after.cause or rule.text)
        else:
            state = after
    return state


def _apply(rule: Rule, state: Marking) -> Marking:
    """Return the state after the target of a rule (iptables-extensions(8))."""
    if rule.target in ACCEPTING:
        return replace(state, accepted=True)
    if rule.target not in ("MARK", "CONNMARK"):
        return state
    if "--save-mark" in rule.options:
        return replace(state, connection=state.mark & int(rule.options.get("--nfmask", "0xffffffff"), 0))
    if "--restore-mark" in rule.options:
        value, mask = state.connection, int(rule.options.get("--nfmask", "0xffffffff"), 0)
    else:
        value, mask = masked(rule.options.get("--set-xmark", "0/0"))
        if rule.target == "CONNMARK":
            return replace(state, connection=(state.connection & ~mask) ^ value)
    mark = (state.mark & ~mask) ^ value
    if mark == state.mark and mask != 0xFFFFFFFF:
        return state
    return replace(state, mark=mark, cause=rule.text, doubt="")


def _can_accept(chains: Chains, rule: Rule, packet: Packet, depth: int) -> bool:
    if depth >= MAX_DEPTH or _WITHOUT_SETS.matches(rule, packet) is False:
        return False
    if rule.target in ACCEPTING:
        return True
    return any(_can_accept(chains, inner, packet, depth + 1) for inner in _rules(chains.get(rule.target, ())))
