# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The rules as a table of nftables: rendered, and read from the ruleset or from the file of this module. Pure.

In nftables, a packet must pass every base chain. An accept ends only one chain, a drop ends the packet. So the rules of this table that
block other hosts always apply. Docker's rule in the INPUT chain of iptables against cleartext VXLAN of encrypted networks also applies.
But an accept in this table does not help if another chain blocks the packet. See nftables_others.py for these.
"""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence

from ..rules.model import PEERS, REPLIES, Desired, Entry, Layer, Opening, PeerRule, Published, in_order, port_range, range_text
from ..rules.plan import join_words
from ..ruleset.nftables_parse import NamedSet, NftablesRule, Ruleset, Table, format_addresses, in_braces, subnet_ranges, to_subnets
from .iptables_chain import MARK

NAME = "meshwork_swarm"
KEY = ("inet", NAME)
TABLE = f"inet {NAME}"
SETS = {4: "peers4", 6: "peers6"}
KIND = {4: "ipv4_addr", 6: "ipv6_addr"}
SOURCE = {4: "ip saddr", 6: "ip6 saddr"}
DESTINATION = {4: "ip daddr", 6: "ip6 daddr"}
FAMILY = {4: "meta nfproto ipv4", 6: "meta nfproto ipv6"}
REJECT = "reject with icmpx type admin-prohibited"
INPUT, PUBLISHED, OUTPUT, OUTGOING = "input", "published", "output", "outgoing"
# INPUT comes just before the chains of others. PUBLISHED comes after conntrack (-200) and before Docker's DNAT (-100), so packets still
# have the published port.
BASE = {
    INPUT: ("filter", "input", -10, "accept"),
    PUBLISHED: ("filter", "prerouting", -150, "accept"),
    OUTPUT: ("filter", "output", 0, "accept"),
    OUTGOING: ("filter", "output", -10, "accept"),
}
PARTS = {INPUT: "entries", PUBLISHED: "published", OUTPUT: "output", OUTGOING: "outgoing"}
"""The attribute of a Layer with the rules of each chain."""
FROM_OUTSIDE = 'iifname != "lo" fib daddr type local ct direction original'
"""Matches packets from other hosts to an address of this host, but not replies."""
NO_USER = 2**32 - 1
"""The user ID that no user has (setuid(2): -1)."""


def render_input(desired: Desired, family: int) -> tuple[Entry, ...]:
    """Return the rules for the ports of the swarm, for one address family.

    Other hosts get the error "administratively prohibited", to distinguish a blocked port from a port without a listener. ESP of other
    hosts is not blocked, since another VPN can use it.
    """
    ports: dict[str, list[int]] = {}
    for protocol, port in desired.restricted:
        ports.setdefault(protocol, []).append(port)
    start = FAMILY[family]
    loopback = []
    block = []
    for protocol, numbers in ports.items():
        texts = [str(port) for port in sorted(numbers)]
        match = f"{protocol} dport {in_braces(texts)}"
        subject = f"{','.join(texts)}/{protocol}"
        loopback.append(_entry(f'{start} iifname "lo" {match} accept', "this host", "loopback", subject))
        block.append(_entry(f"{start} {match} {REJECT}", "other hosts", "block", subject))
    allow = [_allow(rule, family) for rule in desired.rules]
    return (*loopback, *allow, *block)


def render_outgoing(desired: Desired, family: int) -> tuple[Entry, ...] | None:
    """Return the rules that let this host reach its peers. None if it needs none."""
    if not desired.opens_output:
        return None
    peers = f"@{SETS[family]}"
    matches = []
    for rule, (_subject, address, interface) in desired.opened(family):
        destination = f'{address} oifname "{interface}"' if interface else address or peers
        matches.append((rule, f"{destination} {_to_port(rule)}"))
    matches += [(rule, f"{peers} tcp sport {rule.port} ct direction reply") for rule in desired.answered]
    return tuple(read_entry(_entry(f"{DESTINATION[family]} {match} accept", rule.purpose, "", "").text) for rule, match in matches) or None


def _to_port(rule: PeerRule) -> str:
    return f"meta l4proto {rule.protocol}" if rule.port is None else f"{rule.protocol} dport {rule.port}"


def _allow(rule: PeerRule, family: int) -> Entry:
    match = _to_port(rule)
    if rule.ipsec:
        match = f"meta secpath exists {match}"
    return _entry(f"{SOURCE[family]} @{SETS[family]} {match} accept", rule.purpose, "allow", rule.subject)


def render_published(desired: Desired, family: int) -> tuple[Entry, ...] | None:
    """Return the rules for published ports, for one address family. None if there are none."""
    if not desired.published:
        return None
    return tuple(entry for published in desired.published for entry in _publish(published, family))


def render_output(desired: Desired, family: int) -> tuple[Entry, ...] | None:
    """Return the rule for packets that this host sends. The kernel's own VXLAN packets do not belong to a user."""
    if not desired.kernel_only_port:
        return None
    text = f"{FAMILY[family]} udp dport {desired.kernel_only_port} meta skuid != {NO_USER} drop"
    return (_entry(text, "programs", "block", f"{desired.kernel_only_port}/udp"),)


def _publish(published: Published, family: int) -> list[Entry]:
    match, entries = f"{FROM_OUTSIDE} {published.protocol} dport {range_text(published.ports)}", []
    port = (published.ports, published.protocol)
    if published.peers:
        text = f"{match} {SOURCE[family]} @{SETS[family]} accept"
        entries.append(_entry(text, "published", "allow", f"{published.subject} from peers", port, (PEERS,)))
    sources = format_addresses(subnet_ranges(published.sources[family]))
    if sources:
        text = f"{match} {SOURCE[family]} {in_braces(sources)} accept"
        subject = f"{published.subject} from {join_words(sources)}"
        entries.append(_entry(text, "published", "allow", subject, port, tuple(to_subnets(sources))))
    return [*entries, _entry(f"{FAMILY[family]} {match} drop", "published", "block", published.subject, port)]


def _entry(text: str, purpose: str, verb: str, subject: str, port: tuple[range, str] | None = None, sources: tuple[str, ...] = ()) -> Entry:
    return Entry(f'{text} comment "{MARK}{purpose}"', verb, subject, port, sources)


_PORTS = re.compile(r"(\w+) [ds]port (?:\{ )?([\d, -]*\d)")
_SOURCES = re.compile(r"ip6? saddr (?:\{ )?([^@{} ,]+(?:, [^ ,]+)*)")
_DESTINATION = re.compile(r'ip6? daddr (?:@\S+|(\S+))(?: oifname "([^"]+)")?')


def read_entry(text: str) -> Entry:
    """Parse a rule from its text. Without the mark of this collection, it has no verb."""
    if f'comment "{MARK}' not in text:
        return Entry(text)
    ports = _PORTS.search(text)
    if ports:
        subject = f"{ports.group(2).replace(', ', ',')}/{ports.group(1)}"
    elif " l4proto vrrp " in text:
        subject = "VRRP"
    else:
        subject = "ESP"
    if " reject " in text or " drop " in text:
        verb = "block"
    elif 'iifname "lo"' in text:
        verb = "loopback"
    else:
        verb = "allow"
    if destination := _DESTINATION.match(text):
        return Entry(text, verb, REPLIES.format(subject)) if " sport " in text else Opening(subject, *destination.groups("")).entry(text)
    if FROM_OUTSIDE not in text or not ports:
        return Entry(text, verb, f"{subject} inside IPsec" if "meta secpath exists" in text else subject)
    port = (port_range(ports.group(2)), ports.group(1))
    if verb == "block":
        return Entry(text, verb, subject, port)
    found = _SOURCES.search(text)
    sources = found.group(1).split(", ") if found else [PEERS]
    return Entry(text, verb, f"{subject} from {join_words(sources)}", port, tuple(to_subnets(sources) if found else sources))


def _family_of(text: str) -> int:
    return 6 if "ip6 " in text or FAMILY[6] in text else 4


def read_table(ruleset: Ruleset, families: Sequence[int]) -> tuple[dict[int, Layer], bool]:
    """Return the rules of the table of this module, by address family, and whether its input chain has the correct hook."""
    table = ruleset.get(KEY, Table(*KEY))
    attached = not table.flags and _based(table, INPUT)
    layers = {}
    for family in families:
        chain = table.chains.get(INPUT)
        entries = None if chain is None else _entries(chain.rules, family)
        if family == families[0]:
            unknown = tuple(Entry(name) for name in _unknown(table))
            if unknown:
                entries = unknown + (entries or ())
        published = _entries(table.chains[PUBLISHED].rules, family) if _based(table, PUBLISHED) else None
        output = _entries(table.chains[OUTPUT].rules, family) if _based(table, OUTPUT) else None
        outgoing = _entries(table.chains[OUTGOING].rules, family) if _based(table, OUTGOING) else None
        peers = read_members(table.sets.get(SETS[family]), family)
        layers[family] = Layer(peers, entries, attached, published, output, outgoing=outgoing)
    return layers, attached


def _based(table: Table, name: str) -> bool:
    return name in table.chains and table.chains[name].base == BASE[name]


def _entries(rules: Sequence[NftablesRule], family: int) -> tuple[Entry, ...]:
    texts = (rule.text for rule in rules)
    return tuple(read_entry(text) for text in texts if _family_of(text) == family)


def _unknown(table: Table) -> list[str]:
    """Return the objects in the table that this module did not create."""
    chains = [f"chain {name}" for name in table.chains if name not in BASE]
    sets = [f"set {name}" for name in table.sets if name not in SETS.values()]
    return [*chains, *sets, *table.others]


def read_members(found: NamedSet | None, family: int) -> tuple[str, ...] | None:
    """Return the addresses in a set of this module. None if it does not exist, or has another type."""
    if found is None or found.kind != KIND[family]:
        return None
    return in_order([str(element) for element in found.elements])


def table_lines(layers: Mapping[int, Layer]) -> tuple[str, ...]:
    """Return the lines that create or replace the table of this module in one transaction."""
    lines = [f"add table {TABLE}", f"delete table {TABLE}", f"add table {TABLE}"]
    for family, layer in layers.items():
        lines.append(f"add set {TABLE} {SETS[family]} {{ type {KIND[family]}; }}")
        if layer.peers:
            lines.append(f"add element {TABLE} {SETS[family]} {{ {', '.join(layer.peers)} }}")
        if layer.removed:
            lines.append(f"# removed from {SETS[family]}: {' '.join(layer.removed)}")
    for name, part in PARTS.items():
        parts = [getattr(layer, part) for layer in layers.values()]
        if any(entries is not None for entries in parts):
            lines.append(chain_line(name))
            lines += [f"add rule {TABLE} {name} {entry.text}" for entries in parts for entry in entries or ()]
    return tuple(lines)


def chain_line(name: str) -> str:
    """Return the line that creates a chain of this module, unless it exists."""
    kind, hook, priority, policy = BASE[name]
    return f"add chain {TABLE} {name} {{ type {kind} hook {hook} priority {priority}; policy {policy}; }}"


_REMOVED = re.compile(r"^# removed from (\w+): (.*)", re.MULTILINE)
_LINE = re.compile(rf"add (set|element|chain|rule) {TABLE} (\w+) ?(.*)")


def read_lines(text: str, families: Sequence[int]) -> dict[int, Layer]:
    """Return the rules in the file of this module, by address family."""
    peers: dict[str, tuple[str, ...]] = {}
    rules: dict[str, list[str]] = {}
    for line in text.splitlines():
        match = _LINE.fullmatch(line)
        if match is None:
            continue
        kind, name, rest = match.groups()
        if kind == "set":
            peers[name] = ()
        elif kind == "element":
            peers[name] = tuple(rest.strip("{} ").split(", "))
        else:
            rules.setdefault(name, []).extend([rest] if kind == "rule" else [])
    removed = dict(_REMOVED.findall(text))
    layers = {}
    for family in families:
        former = tuple(removed.get(SETS[family], "").split())
        parts = {name: tuple(read_entry(rule) for rule in found if _family_of(rule) == family) for name, found in rules.items()}
        layers[family] = Layer(
            peers.get(SETS[family]), parts.get(INPUT), True, parts.get(PUBLISHED), parts.get(OUTPUT), former, parts.get(OUTGOING)
        )
    return layers
