# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The tables of nftables that iptables does not show, as a ruleset of packet_path.py.

Each match becomes the option of iptables with the same meaning. The text of a rule begins with its place, so that `nft delete rule` can
remove it: "inet filter input handle 7 udp dport 4789 drop".
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from ..encryption.packet_path import BaseChain, Rule, Ruleset
from ..rules.guard import ENCRYPTION_TABLE
from . import nftables_parse as nft

TARGETS = {"accept": "ACCEPT", "drop": "DROP", "reject": "REJECT", "return": "RETURN"}
FOLLOWED = ("ip", "inet")
UNKNOWN = ("?", "", False)
"""A match that depends on more than the packet."""
INTERFACES = {"iifname": "-i", "iif": "-i", "oifname": "-o", "oif": "-o"}
FAMILIES = {"ip": "4", "ipv4": "4", "ip6": "6", "ipv6": "6", "icmpv6": "6"}
SIDES = {"saddr": "src", "daddr": "dst"}
_PLACE = re.compile(r"^(?:table|\tchain) (.+) \{$")
_HANDLE, _COUNTER = re.compile(r"^\t\t(.*) # handle (\d+)$"), re.compile(r"counter packets \d+ bytes \d+ ?")

Match = tuple[str, str, bool]


def parse(ruleset: str, listed: str) -> Ruleset:
    """Return the rules from the output of `nft -j list ruleset`. `listed` is the output of `nft -a list ruleset`. Raises CommandFailed."""
    texts = _texts(listed)
    chains: dict[str, list[Rule]] = {}
    policies: dict[tuple[str, str], str] = {}
    hooks: dict[str, list[BaseChain]] = {}
    sets: dict[str, tuple[str, ...]] = {}
    for table in nft.read_ruleset(ruleset).values():
        # iptables-save has the rules of iptables-nft
        if table.dormant or table.family not in FOLLOWED or any(chain.of_iptables for chain in table.chains.values()):
            continue
        # it drops only what lacks IPsec, which has findings of its own
        if table.name == ENCRYPTION_TABLE:
            continue
        for chain in table.chains.values():
            place = f"{table.family} {table.name} {chain.name}"
            chains[place] = [
                Rule(f"{place} handle {rule.handle} {texts.get((place, rule.handle), rule.text)}", matches, target, _translation(rule.expr))
                for rule in chain.rules
                for matches, target in _convert(rule.expr, table, sets)
            ]
            if chain.base:
                kind, hook, priority, policy = chain.base
                hooks.setdefault(hook.upper(), []).append(BaseChain(priority, "filter", place, nat=kind == "nat"))
                policies["filter", place] = policy.upper()
    return Ruleset({"filter": chains}, policies, sets, hooks)


def _texts(listed: str) -> dict[tuple[str, int], str]:
    """Return each rule as users write it, by its chain and its handle."""
    found, table, chain = {}, "", ""
    for line in listed.splitlines():
        place, rule = _PLACE.match(line.partition(" # handle")[0]), _HANDLE.match(line)
        if place:
            table, chain = (place[1], "") if line.startswith("table") else (table, place[1])
        elif rule:
            found[f"{table} {chain}", int(rule[2])] = _COUNTER.sub("", rule[1])
    return found


def _convert(statements: Sequence[Any], table: nft.Table, sets: dict[str, tuple[str, ...]]) -> Iterator[tuple[tuple[Match, ...], str]]:
    """Yield the matches and the target of one rule. A verdict map becomes one rule for each of its elements."""
    matches: list[Match] = []
    for statement in statements:
        ((kind, value),) = statement.items()
        if kind == "match":
            matches += _match(value["left"], value["op"], value["right"], table, sets)
        elif kind == "vmap":
            for element, verdict in _members(value["data"], table):
                yield from _verdict(verdict, (*matches, *_match(value["key"], "==", element, table, sets)), table)
        elif (kind == "limit" and value.get("inv")) or kind == "xt":
            matches.append(UNKNOWN)
        else:
            yield from _verdict(statement, tuple(matches), table)


def _verdict(statement: Any, matches: tuple[Match, ...], table: nft.Table) -> Iterator[tuple[tuple[Match, ...], str]]:
    ((kind, value),) = statement.items()
    if kind in TARGETS:
        yield matches, TARGETS[kind]
    elif kind in ("dnat", "redirect") and _translation([statement]):
        yield matches, kind.upper()
    elif kind in ("jump", "goto"):
        yield matches, f"{table.family} {table.name} {value['target']}"
        if kind == "goto":
            yield matches, "RETURN"


def _translation(statements: Sequence[Any]) -> dict[str, str]:
    """Return the new destination of a rule as the option of iptables. Empty if it has none, or takes it from a map."""
    to = statements[-1].get("dnat") or statements[-1].get("redirect") if statements else None
    address, port = (to.get(key, "") if to and to.get("family") != "ip6" else "" for key in ("addr", "port"))
    plain = isinstance(address, str) and not isinstance(port, dict)
    return {"--to-destination": f"{address}:{port}"} if plain and (address or port) else {}


def _match(left: Any, operator: str, right: Any, table: nft.Table, sets: dict[str, tuple[str, ...]]) -> list[Match]:
    """Return the options of iptables for one match."""
    kind: str
    named: Any
    ((kind, named),) = left.items() if isinstance(left, dict) else (("", {}),)
    negated = operator == "!="
    if kind == "numgen":
        return [("--probability", "", False)]
    if operator not in ("==", "!=", "in"):
        return [UNKNOWN]
    if kind == "payload" and "field" in named:
        return _payload(named["protocol"], named["field"], negated, _members(right, table), sets)
    words = ",".join(map(str, _members(right, table)))
    if kind == "meta":
        return [_meta(named["key"], words, negated)]
    if kind == "ct" and named["key"] in ("state", "status"):
        return [("--ctstate", words.upper(), negated)]
    if kind == "ct" and named["key"] == "direction":
        return [("--ctdir", words.upper(), negated)]
    if kind == "ct" and (named["key"], named.get("dir")) == ("proto-dst", "original"):
        return [("--ctorigdstport", _ports(_members(right, table)), negated)]
    if kind == "fib" and named["result"] == "type" and named["flags"] in (["daddr"], ["saddr"], "daddr", "saddr"):
        return [("--dst-type" if "daddr" in named["flags"] else "--src-type", words.upper(), negated)]
    return [UNKNOWN]


def _meta(key: str, words: str, negated: bool) -> Match:
    if key in INTERFACES:
        return INTERFACES[key], words.replace("*", "+"), negated
    if key == "l4proto":
        return "-p", words, negated
    if key in ("nfproto", "protocol") and words in FAMILIES:
        return "--family", FAMILIES[words], negated
    if key in ("ipsec", "secpath"):
        return "--pol", "ipsec", negated is (words == "True")
    if key == "skuid" and negated:
        # packets of the kernel have no user
        return "--socket-exists", "", False
    return UNKNOWN


def _payload(protocol: str, field: str, negated: bool, members: Sequence[Any], sets: dict[str, tuple[str, ...]]) -> list[Match]:
    """Return a match of a field in the header of IP, TCP, UDP or another protocol."""
    if protocol == "ip" and field in SIDES:
        addresses = tuple(nft.to_subnets(nft.format_addresses(nft.subnet_ranges(members))))
        name = ",".join(addresses)
        sets[name] = addresses
        return [("--match-set", f"{name} {SIDES[field]}", negated)]
    if protocol == "ip" and field == "protocol":
        return [("-p", ",".join(map(str, members)), negated)]
    if protocol in ("ether", "vlan"):
        return [UNKNOWN]
    if protocol in FAMILIES:
        return [("--family", FAMILIES[protocol], False), UNKNOWN]
    protocols: list[Match] = [] if protocol == "th" else [("-p", protocol, False)]
    if field != "dport":
        return [*protocols, ("--sport", "", False) if field == "sport" else UNKNOWN]
    return [*protocols, ("--dport", _ports(members), negated)]


def _ports(members: Sequence[Any]) -> str:
    return ",".join(
        ":".join(map(str, member["range"])) if isinstance(member, dict) and "range" in member else str(member) for member in members
    )


def _members(right: Any, table: nft.Table) -> list[Any]:
    """Return the values on the right side of a match: one value, a list, or the elements of a set or map."""
    if isinstance(right, str) and right.startswith("@"):
        named = table.sets.get(right[1:])
        right = list(named.elements) if named else []
    if isinstance(right, Mapping) and "set" in right:
        right = right["set"]
    members = right if isinstance(right, list) else [right]
    return [member["elem"]["val"] if isinstance(member, dict) and "elem" in member else member for member in members]
