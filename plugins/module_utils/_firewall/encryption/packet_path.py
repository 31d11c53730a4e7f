# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the rules of iptables do with one packet, from the output of iptables-save.

The rules of Docker differ between its versions, and other programs add their own. So no list of expected rules would be correct. This file
follows a packet through the chains in place of that.
"""

from __future__ import annotations

import ipaddress
import re
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import lru_cache

from .docker_encryption import marked_vnis

INCOMING, OUTGOING, FORWARDED = ("PREROUTING", "INPUT"), ("OUTPUT", "POSTROUTING"), ("PREROUTING", "FORWARD", "POSTROUTING")
"""The hooks of the kernel that a packet passes."""
CONNTRACK, DNAT = -200, -100
PRIORITIES = {"raw": -300, "mangle": -150, "nat": DNAT, "filter": 0, "security": 50}
"""At each hook, the kernel calls the lowest priority first (linux/netfilter_ipv4.h)."""
DENIED = ("DROP", "REJECT")
TRANSLATED = ("DNAT", "REDIRECT", "SNAT", "MASQUERADE")
CONTINUE = ("MARK", "CONNMARK", "LOG", "NFLOG", "TCPMSS", "CHECKSUM", "SET", "CT", "NOTRACK", "TRACE", "AUDIT", "CLASSIFY", "DSCP", "")
"""Targets after which the packet continues with the next rule."""
ALWAYS = ("-m", "--comment", "--dir", "--mode", "--reqid", "--strict", "--proto")
"""Parts of a rule that do not limit it to some packets."""
PROTOCOLS = {"50": "esp", "6": "tcp", "17": "udp", "1": "icmp", "ipv6-icmp": "icmp"}
PORTS = ("--dport", "--dports")
CHANCE = ("--probability", "--every")
"""Matches that apply to some packets by chance."""
MAX_DEPTH = 16
_WORD, _ESCAPED = re.compile(r'"(?:[^"\\]|\\.)*"|\S+'), re.compile(r"\\(.)")
"""The words of iptables-save, which quotes those with spaces."""


@dataclass(frozen=True)
class Packet:
    """One packet. An address that is "" is not known. `sent_by_program` is false for packets that the kernel sends, such as VXLAN.

    `original` are its address and port before the table nat has changed them. `source_port` is the port of a program that replies.
    `mark` is None if it is not known.
    """

    protocol: str
    port: int = 0
    source: str = ""
    destination: str = ""
    incoming: str = ""
    outgoing: str = ""
    to_host: bool = True
    from_host: bool = False
    ipsec: bool = False
    sent_by_program: bool = True
    vni: int = 0
    established: bool = False
    original: tuple[str, int] | None = None
    source_port: int = 0
    tracked: bool = True
    mark: int | None = None

    def at(self, hook: str, priority: int) -> Packet:
        """Return the packet as a chain sees it. Early chains come before the routing, before DNAT, and before connection tracking."""
        seen = replace(self, outgoing="") if hook == "PREROUTING" else self
        if hook == "PREROUTING" and priority <= DNAT and self.original:
            seen = replace(seen, destination=self.original[0], port=self.original[1], to_host=True, original=None)
        return replace(seen, tracked=False) if hook in ("PREROUTING", "OUTPUT") and priority < CONNTRACK else seen


@dataclass(frozen=True, order=True)
class BaseChain:
    """A chain that the kernel calls at a hook. One of the type `nat` translates addresses."""

    priority: int
    table: str
    name: str
    nat: bool = False


@dataclass(frozen=True)
class Rule:
    """One rule. `matches` are options with their value, and whether they are negated."""

    text: str
    matches: tuple[tuple[str, str, bool], ...]
    target: str = ""
    options: Mapping[str, str] = field(default_factory=dict)
    goto: bool = False

    @property
    def leaves_chain(self) -> bool:
        """Whether a matching packet skips the rest of this chain even without a verdict."""
        return self.goto or self.target == "RETURN"

    @property
    def mark(self) -> int:
        """The mark that a rule with the target MARK sets."""
        return int((self.options.get("--set-xmark") or self.options.get("--set-mark") or "0").partition("/")[0], 0)


@dataclass(frozen=True)
class Verdict:
    """What happens to a packet: the target of the last rule, and the rule ("" for the policy of a chain). `to` is its new destination.

    `mark` is the mark that the rules set. A `partial` rule applies to some packets only, as one that drops packets by chance. An
    `uncertain` one names the port of the packet, but also depends on something else.
    """

    target: str = "ACCEPT"
    rule: str = ""
    to: str = ""
    mark: int = 0
    partial: str = ""
    uncertain: str = ""
    priority: int = 0

    @property
    def denied(self) -> bool:
        return self.target in DENIED


@dataclass(frozen=True)
class Ruleset:
    """The rules by table and chain, the policy of each chain, the members of the sets (ipset) by name, and the chains of each hook."""

    rules: Mapping[str, Mapping[str, Sequence[Rule]]]
    policies: Mapping[tuple[str, str], str]
    sets: Mapping[str, Sequence[str]]
    hooks: Mapping[str, Sequence[BaseChain]]
    saved: str = field(default="", compare=False)
    """The output of iptables-save."""

    def follow(self, packet: Packet, hooks: Sequence[str]) -> Verdict:
        """Return what the rules do with a packet on its way through some hooks of the kernel."""
        mark, partial, uncertain = 0, "", ""
        chains = [(name, chain) for name in hooks for chain in sorted(self.hooks.get(name, ())) if not chain.nat]
        for hook, base in chains:
            verdict = self._chain(packet.at(hook, base.priority), base.table, base.name, Verdict("", mark=mark), 0)
            mark = verdict.mark
            partial = partial or verdict.partial
            uncertain = uncertain or verdict.uncertain
            target = verdict.target or self.policies.get((base.table, base.name), "ACCEPT")
            if target in DENIED:
                chain = base.name if base.table == "filter" else f"{base.name} in the table {base.table}"
                return Verdict(target, verdict.rule or f"the policy of the chain {chain} is DROP", mark=mark, partial=partial)
        return Verdict(mark=mark, partial=partial, uncertain=uncertain)

    def translate(self, packet: Packet, hook: str) -> Verdict:
        """Return how the chains of the type nat translate the addresses of a packet. The target is "" if they do not."""
        for base in sorted(chain for chain in self.hooks.get(hook, ()) if chain.nat):
            verdict = self._chain(packet, base.table, base.name, Verdict(""), 0)
            if verdict.target in TRANSLATED:
                return replace(verdict, priority=base.priority)
        return Verdict("")

    def exemption(self, packet: Packet, hook: str) -> str:
        """Return the rule that lets a packet leave the table nat before the rule that would translate it. "" if there is none."""
        chains = self.rules.get("nat", {})
        ends = [
            rule
            for rules in chains.values()
            for rule in rules
            if (rule.target == "ACCEPT" or rule.leaves_chain) and self.matches(rule, packet) is not False
        ]
        if not ends:
            return ""
        # try each rule alone, then all together
        single_rules = [[rule] for rule in ends]
        for removed in (*single_rules, ends):
            others = {chain: [rule for rule in rules if rule not in removed] for chain, rules in chains.items()}
            if replace(self, rules={"nat": others}).translate(packet, hook).target:
                return f"-t nat {removed[0].text}"
        return ""

    def denying(self) -> list[str]:
        """Return the rules and policies that deny packets, as arguments of iptables ("-t filter -A FORWARD -j DROP")."""
        found = [
            f"-t {table} {rule.text}"
            for table, chains in self.rules.items()
            for rules in chains.values()
            for rule in rules
            if rule.target in DENIED
        ]
        policies = [f"-t {table} -P {chain} {policy}" for (table, chain), policy in self.policies.items() if policy in DENIED]
        return found + policies

    def _chain(self, packet: Packet, table: str, chain: str, state: Verdict, depth: int) -> Verdict:
        """Return the verdict of one chain. Its target is "" if the packet returns from the chain."""
        for rule in self.rules.get(table, {}).get(chain, ()) if depth < MAX_DEPTH else ():
            matched = self.matches(rule, packet)
            if matched is False:
                continue
            if rule.target in DENIED and matched is None:
                options = {option for option, _value, _negated in rule.matches}
                if options.intersection(CHANCE):
                    state = replace(state, partial=state.partial or rule.text)
                # without a port, unknown matches are for unusual packets, such as fragments or wrong TCP flags
                elif options.intersection(PORTS) and "--match-set" not in options:
                    state = replace(state, uncertain=state.uncertain or rule.text)
            elif rule.target in CONTINUE:
                if rule.target == "MARK" and matched:
                    state = replace(state, mark=rule.mark)
            elif rule.target == "RETURN":
                # as ACCEPT: an allow list lets some clients pass
                return state
            elif rule.target in self.rules.get(table, {}):
                inner = self._chain(packet, table, rule.target, state, depth + 1) if matched else state
                if inner.target or (matched and rule.goto):
                    return inner
                state = inner
            elif matched or rule.target == "ACCEPT":
                text = rule.text if table == "filter" else f"-t {table} {rule.text}"
                return replace(state, target=rule.target, rule=text, to=_new_destination(rule.options))
        return state

    def matches(self, rule: Rule, packet: Packet) -> bool | None:
        """Return whether a rule applies to a packet. None if that depends on more than the packet."""
        unknown = False
        for option, value, negated in rule.matches:
            found = self._match(rule, option, value, packet)
            if found is None:
                unknown = True
            elif found is negated:
                return False
        return None if unknown else True

    def _match(self, rule: Rule, option: str, value: str, packet: Packet) -> bool | None:
        if option in ALWAYS:
            return True
        if option == "--match-set":
            name, _space, direction = value.partition(" ")
            address = packet.source if direction.startswith("src") else packet.destination
            return _in_set(address, self.sets[name]) if address and name in self.sets else None
        if option == "--mark" and ("-m", "connmark", False) in rule.matches:
            return None
        if option in SIMPLE:
            return SIMPLE[option](value, packet)
        return None


def _in_set(address: str, members: Sequence[str]) -> bool:
    return address in members or any("/" in member and inside(address, member) for member in members)


def inside(address: str, subnet: str) -> bool | None:
    """Return whether an address is in a subnet. None if the address is not known."""
    if not address:
        return None
    network = _network(subnet)
    found = ipaddress.ip_address(address)
    return network is not None and found.version == network.version and found in network


@lru_cache(maxsize=4096)
def _network(text: str) -> ipaddress.IPv4Network | ipaddress.IPv6Network | None:
    try:
        return ipaddress.ip_network(text, strict=False)
    except ValueError:
        return None


def _in_range(address: str, addresses: str) -> bool | None:
    """Return whether an address is in a range such as 10.0.0.1-10.0.0.9. None if that is not known."""
    first, _dash, last = addresses.partition("-")
    try:
        return ipaddress.IPv4Address(first) <= ipaddress.IPv4Address(address) <= ipaddress.IPv4Address(last or first)
    except ValueError:
        return None


def _port(value: str, port: int) -> bool:
    for part in value.split(","):
        first, colon, last = part.partition(":")
        if first.isdigit() and int(first) <= port <= (int(last or 65535) if colon else int(first)):
            return True
    return False


def _interface(value: str, name: str) -> bool:
    return any(name.startswith(pattern[:-1]) if pattern.endswith("+") else name == pattern for pattern in value.split(","))


def _state(value: str, packet: Packet) -> bool:
    states = {"INVALID"}
    if packet.tracked:
        states = {"ESTABLISHED" if packet.established else "NEW", "DNAT" if packet.original else ""}
    return not states.isdisjoint(value.split(","))


def _original(packet: Packet) -> tuple[str, int]:
    """Return the address and the port to which the client has connected."""
    return (packet.source, packet.source_port) if packet.source_port else packet.original or (packet.destination, packet.port)


def _has_mark(value: str, packet: Packet) -> bool | None:
    if packet.mark is None:
        return None
    mark, mask = masked(value)
    return packet.mark & mask == mark


def masked(text: str) -> tuple[int, int]:
    """Return the value and the mask of a mark, such as 0x2/0xff."""
    value, _slash, mask = text.partition("/")
    return int(value, 0), int(mask or "0xffffffff", 0)


def _owner(_value: str, packet: Packet) -> bool | None:
    return None if packet.sent_by_program else False


def _flags(value: str, packet: Packet) -> bool | None:
    """Return whether the packet matches --tcp-flags. The first packet of a connection has only SYN."""
    if packet.established:
        return None
    examined, _space, expected = value.partition(" ")
    return expected == ("SYN" if {"SYN", "ALL"}.intersection(examined.split(",")) else "NONE")


def _vni(value: str, packet: Packet) -> bool:
    return packet.vni in marked_vnis(value)


SIMPLE: Mapping[str, Callable[[str, Packet], bool | None]] = {
    "-p": lambda value, packet: value == "all" or packet.protocol in (PROTOCOLS.get(name, name) for name in value.split(",")),
    # only packets of IPv4 are followed
    "--family": lambda value, packet: value == "4",
    "-s": lambda value, packet: inside(packet.source, value),
    "-d": lambda value, packet: inside(packet.destination, value),
    "--src-range": lambda value, packet: _in_range(packet.source, value),
    "--dst-range": lambda value, packet: _in_range(packet.destination, value),
    "-i": lambda value, packet: _interface(value, packet.incoming),
    "-o": lambda value, packet: _interface(value, packet.outgoing),
    "--dport": lambda value, packet: _port(value, packet.port),
    "--dports": lambda value, packet: _port(value, packet.port),
    # clients use any port, which no rule selects
    "--sport": lambda value, packet: bool(packet.source_port) and _port(value, packet.source_port),
    "--sports": lambda value, packet: bool(packet.source_port) and _port(value, packet.source_port),
    "--tcp-flags": _flags,
    "--ctstate": _state,
    "--state": _state,
    "--ctorigdst": lambda value, packet: inside(_original(packet)[0], value),
    "--ctorigdstport": lambda value, packet: _port(value, _original(packet)[1]),
    "--ctdir": lambda value, packet: bool(packet.source_port) == (value == "REPLY"),
    "--dst-type": lambda value, packet: packet.to_host if value == "LOCAL" else None,
    "--src-type": lambda value, packet: packet.from_host if value == "LOCAL" else None,
    "--pol": lambda value, packet: packet.ipsec == (value == "ipsec"),
    "--socket-exists": lambda value, packet: packet.sent_by_program,
    "--uid-owner": _owner,
    "--gid-owner": _owner,
    "--mark": _has_mark,
    "--bytecode": _vni,
    "--u32": _vni,
    "--ipvs": lambda value, packet: True,
    "--limit": lambda value, packet: True,
    "--limit-burst": lambda value, packet: True,
}
"""Whether a packet has the value of an option. Other options give None."""


def _new_destination(options: Mapping[str, str]) -> str:
    return options.get("--to-destination") or options.get("--to-ports") or options.get("--to-source") or ""


def parse(saved: str, sets: str = "") -> Ruleset:
    """Parse the rules from the output of iptables-save, and the sets from the output of `ipset save`."""
    tables: dict[str, dict[str, list[Rule]]] = {}
    policies = {}
    hooks: dict[str, list[BaseChain]] = {}
    table = ""
    for line in saved.splitlines():
        if line.startswith("*"):
            table = line[1:].strip()
            tables.setdefault(table, {})
        elif line.startswith(":"):
            chain, policy = line[1:].split()[:2]
            tables[table][chain] = []
            if policy != "-":
                policies[table, chain] = policy
                hooks.setdefault(chain, []).append(BaseChain(PRIORITIES.get(table, 0), table, chain, nat=table == "nat"))
        elif line.startswith("-A "):
            _append, chain, *_rest = line.split(" ", 2)
            tables[table].setdefault(chain, []).append(parse_rule(line))
    members: dict[str, list[str]] = {}
    for line in sets.splitlines():
        words = line.split()
        if len(words) > 1 and words[0] == "create":
            members[words[1]] = []
        elif len(words) > 2 and words[0] == "add":
            members.setdefault(words[1], []).append(words[2])
    return Ruleset(tables, policies, members, hooks, saved)


def parse_rule(line: str) -> Rule:
    """Parse a rule from its line. Each option has the words up to the next one as its value."""
    # shlex.split needs a hundred times longer
    words = [_ESCAPED.sub(r"\1", word[1:-1]) if word.startswith('"') else word for word in _WORD.findall(line)][2:]
    matches: list[tuple[str, str, bool]] = []
    options: dict[str, str] = {}
    target, option, negated, negate_next = "", "", False, False
    values: list[str] = []
    goto = False
    for word in [*words, "-"]:
        if word != "!" and (not word.startswith("-") or word[1:2].isdigit()):
            values.append(word)
            continue
        if option in ("-j", "-g"):
            target = " ".join(values)
            goto = option == "-g"
        elif option and target:
            options[option] = " ".join(values)
        elif option:
            matches.append((option, " ".join(values), negated))
        option, negated, negate_next = ("", False, True) if word == "!" else (word, negate_next, False)
        values = []
    return Rule(line, tuple(matches), target, options, goto)
