# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The ruleset of nftables, from the output of `nft -j list ruleset` (libnftables-json(5)): tables, chains, sets and rules. Pure."""

from __future__ import annotations

import ipaddress
import json
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from ..._base.core.errors import CommandFailed
from .packet import BARE_PROTOCOLS

IPTABLES_TABLES = ("filter", "nat", "mangle", "raw", "security")
IPTABLES_CHAINS = ("INPUT", "FORWARD", "OUTPUT", "PREROUTING", "POSTROUTING")
PROGRAMS = ("docker", "libvirt", "netavark", "kube", "f2b", "crowdsec", "sshguard", "keepalived", "lxc", "lxd", "incus", "firewalld")
"""The first letters of tables that belong to programs. These programs replace their tables at any time."""
ADDRESS = {"ip": 4, "ip6": 6}
INTERFACE_NAMES = ("iifname", "oifname")


@dataclass(frozen=True)
class NftablesRule:
    """One rule. `expr` are its statements, as nft prints them."""

    handle: int
    comment: str
    expr: tuple[Any, ...]

    @property
    def text(self) -> str:
        """The rule in the syntax of nft, the same for all versions of nft."""
        words = [to_text(expression) for expression in self.expr]
        if self.comment:
            words.append(f'comment "{self.comment}"')
        return " ".join(words)


@dataclass(frozen=True)
class Chain:
    """One chain. `base` is its type, hook, priority and policy. It is None for a chain that only jumps reach."""

    family: str
    table: str
    name: str
    base: tuple[str, str, int, str] | None = None
    rules: tuple[NftablesRule, ...] = ()

    @property
    def of_iptables(self) -> bool:
        """Whether iptables-nft created it. iptables-nft can only read a table with its own rules."""
        return self.family in ADDRESS and self.table in IPTABLES_TABLES and self.name in IPTABLES_CHAINS

    def on_input(self) -> bool:
        """Return whether packets for this host pass the chain."""
        return self.base is not None and self.base[:2] == ("filter", "input")


@dataclass(frozen=True)
class NamedSet:
    """A named set or map. `kind` is its type with all properties that a plain set does not have."""

    kind: str
    elements: tuple[Any, ...] = ()


@dataclass
class Table:
    """One table. `flags` are as nft prints them; some versions print wrong ones (1.0.6). `others` are its objects besides chains, sets and
    maps."""

    family: str
    name: str
    flags: str = ""
    chains: dict[str, Chain] = field(default_factory=dict)
    sets: dict[str, NamedSet] = field(default_factory=dict)
    others: tuple[str, ...] = ()

    @property
    def dormant(self) -> bool:
        """Whether its chains are inactive."""
        return "dormant" in self.flags

    @property
    def of_program(self) -> bool:
        """Whether it belongs to a program other than a firewall. The rules of such a program stay as they are."""
        return self.name.startswith(PROGRAMS)


Ruleset = Mapping[tuple[str, str], Table]


def read_ruleset(text: str) -> dict[tuple[str, str], Table]:
    """Parse the tables from the output of `nft -j list ruleset` or `nft -j list chains`. Raises CommandFailed if it is not valid."""
    tables: dict[tuple[str, str], Table] = {}
    rules: dict[tuple[str, str, str], list[NftablesRule]] = {}
    try:
        for listed in json.loads(text)["nftables"]:
            ((kind, found),) = listed.items()
            if kind == "metainfo":
                continue
            family, name = found["family"], found.get("table", found["name"] if kind == "table" else "")
            table = tables.setdefault((family, name), Table(family, name))
            if kind == "table":
                table.flags = str(found.get("flags", ""))
            elif kind == "chain":
                table.chains[found["name"]] = Chain(family, name, found["name"], _base(found))
            elif kind == "rule":
                rule = NftablesRule(found["handle"], found.get("comment", ""), tuple(found.get("expr", ())))
                rules.setdefault((family, name, found["chain"]), []).append(rule)
            elif kind in ("set", "map"):
                table.sets[found["name"]] = NamedSet(_kind(found), tuple(found.get("elem", ())))
            elif "name" in found:
                table.others += (f"{kind} {found['name']}",)
    except (ValueError, KeyError, TypeError, AttributeError) as error:
        raise CommandFailed(f"The output of `nft -j` is not a ruleset in JSON ({error!r}): {text[:80]!r}") from None
    for (family, name, chain), chain_rules in rules.items():
        found = tables[family, name].chains[chain]
        tables[family, name].chains[chain] = Chain(family, name, chain, found.base, tuple(chain_rules))
    return tables


def _base(found: Mapping[str, Any]) -> tuple[str, str, int, str] | None:
    return (found["type"], found["hook"], found["prio"], found.get("policy", "accept")) if "hook" in found else None


def _kind(found: Mapping[str, Any]) -> str:
    extra = [f"{key} {found[key]}" for key in ("map", "flags", "timeout", "size") if key in found]
    return " ".join([str(found.get("type")), *extra])


def to_text(statement: Any) -> str:
    """Return one statement as text.

    A statement that this collection never writes is returned as JSON, and so differs from all of its rules.
    """
    if isinstance(statement, dict) and len(statement) == 1:
        ((kind, value),) = statement.items()
        if kind == "match":
            text = _match(value)
            if text:
                return text
        elif kind in ("accept", "drop"):
            return str(kind)
        elif kind == "reject" and isinstance(value, dict):
            return f"reject with {value.get('type')} type {value.get('expr')}"
        elif kind == "jump":
            return f"jump {value['target']}"
    return json.dumps(statement, sort_keys=True)


def _match(value: Mapping[str, Any]) -> str:
    left, right, operator = value["left"], value["right"], value["op"]
    if operator not in ("==", "!=") or not isinstance(left, dict):
        return ""
    ((kind, named),) = left.items()
    words = ""
    if kind == "meta":
        if named["key"] in ("ipsec", "secpath"):
            return "meta secpath exists" if right is True and operator == "==" else ""
        words = named["key"] if named["key"] in INTERFACE_NAMES else f"meta {named['key']}"
    elif kind == "payload" and "field" in named:
        words = f"{named['protocol']} {named['field']}"
    elif kind == "fib":
        words = f"fib {' '.join(_listed(named['flags']))} {named['result']}"
    elif kind == "ct" and set(named) == {"key"}:
        words = f"ct {named['key']}"
    values = _values(words, right) if words else ""
    negation = "!= " if operator == "!=" else ""
    return f"{words} {negation}{values}" if values else ""


def _listed(value: Any) -> list[Any]:
    return list(value) if isinstance(value, list) else [value]


def _values(words: str, right: Any) -> str:
    members = right["set"] if isinstance(right, dict) and "set" in right else [right]
    protocol, _blank, part = words.partition(" ")
    if protocol in ADDRESS and part in ("saddr", "daddr") and not (isinstance(right, str) and right.startswith("@")):
        try:
            return in_braces(format_addresses(subnet_ranges(members)))
        except (KeyError, TypeError, ValueError):
            return ""
    if part == "dport" and isinstance(right, dict) and "range" in right:
        return "-".join(map(str, right["range"]))
    if not all(isinstance(member, (int, str)) for member in members):
        return ""
    if words in INTERFACE_NAMES:
        return in_braces([f'"{member}"' for member in members])
    if words == "meta l4proto":
        return in_braces([BARE_PROTOCOLS.get(str(member), str(member)) for member in members])
    return in_braces([str(member) for member in sorted(members, key=lambda member: (isinstance(member, str), member))])


def in_braces(values: Sequence[str]) -> str:
    """Format values in the syntax of nft for the right side of a match."""
    return values[0] if len(values) == 1 else f"{{ {', '.join(values)} }}"


def subnet_ranges(members: Sequence[Any]) -> list[tuple[int, int, int]]:
    """Return the address family, the first and the last address of each subnet or range, for `format_addresses`."""
    found: list[tuple[int, int, int]] = []
    for member in members:
        if isinstance(member, dict) and "range" in member:
            first, last = (ipaddress.ip_address(end) for end in member["range"])
        else:
            text = f"{member['prefix']['addr']}/{member['prefix']['len']}" if isinstance(member, dict) else str(member)
            network = ipaddress.ip_network(text)
            first, last = network[0], network[-1]
        found.append((first.version, int(first), int(last)))
    return found


def format_addresses(ranges: Sequence[tuple[int, int, int]]) -> list[str]:
    """Format and sort the addresses of one family. Adjacent ranges are merged, as nft does in an anonymous set."""
    merged: list[tuple[int, int, int]] = []
    for family, first, last in sorted(ranges):
        if merged and first <= merged[-1][2] + 1:
            merged[-1] = (family, merged[-1][1], max(last, merged[-1][2]))
        else:
            merged.append((family, first, last))
    return [_format_range(family, first, last) for family, first, last in merged]


def to_subnets(addresses: Sequence[str]) -> list[str]:
    """Return the result of `format_addresses` without ranges: "10.0.0.1-10.0.0.3" becomes 10.0.0.1/32 and 10.0.0.2/31."""
    found: list[str] = []
    for text in addresses:
        if "-" not in text:
            found.append(text)
            continue
        first, last = (ipaddress.ip_address(end) for end in text.split("-"))
        address = ipaddress.IPv4Address if first.version == 4 else ipaddress.IPv6Address
        found += map(str, ipaddress.summarize_address_range(address(int(first)), address(int(last))))
    return found


def _format_range(family: int, first: int, last: int) -> str:
    address = ipaddress.IPv4Address if family == 4 else ipaddress.IPv6Address
    subnets = list(ipaddress.summarize_address_range(address(first), address(last)))
    if len(subnets) > 1:
        return f"{address(first)}-{address(last)}"
    return str(address(first)) if first == last else str(subnets[0])


def blocks_everything(chain: Chain) -> bool:
    """Return whether a chain of iptables-nft blocks all remaining packets, by its policy or by a rule without a match."""
    if chain.base is not None and chain.base[3] == "drop":
        return True
    for rule in chain.rules:
        kinds = [kind for statement in rule.expr for kind in statement if kind != "counter"]
        if kinds in (["drop"], ["reject"]) or (kinds == ["xt"] and "REJECT" in str(rule.expr)):
            return True
    return False
