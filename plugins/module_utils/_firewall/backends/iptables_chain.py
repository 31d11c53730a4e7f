# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The rules as chains of iptables: rendered as iptables-save prints them, and read from its output. Pure."""

from __future__ import annotations

import re
import shlex
from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from ..rules.model import PEERS, REPLIES, Desired, Entry, Opening, PeerRule, Published, in_order, port_range, range_text
from ..ruleset.iptables import split_table
from ..ruleset.packet import BARE_PROTOCOLS

SETS = {4: "meshwork-swarm-4", 6: "meshwork-swarm-6"}
SET_FAMILY = {4: "inet", 6: "inet6"}
MARK = "meshwork.swarm: "
"""The start of the comment of each rule of this collection."""
REJECT = {4: "icmp-admin-prohibited", 6: "icmp6-adm-prohibited"}
PREFIX_LENGTH = {4: 32, 6: 128}


@dataclass(frozen=True)
class Chain:
    """A chain of this collection: its table and name, the built-in chain that jumps to it, and the packets that take the jump."""

    table: str
    hook: str
    name: str
    match: str

    @property
    def jump(self) -> str:
        """The rule that jumps to the chain, without -A."""
        return f"{self.hook} {self.match} -j {self.name}"


SWARM = Chain("filter", "INPUT", "MESHWORK-SWARM", f'-m comment --comment "{MARK}ports of the swarm"')
PUBLISHED = Chain(
    "mangle",
    "PREROUTING",
    "MESHWORK-PUBLISHED",
    f'! -i lo -m addrtype --dst-type LOCAL -m conntrack --ctdir ORIGINAL -m comment --comment "{MARK}published ports"',
)
"""This chain is before Docker's DNAT, so packets still have the published port. It sees packets for the ingress network, for containers
(host mode) and for docker-proxy, but not the replies to connections of this host or its containers."""
OUTPUT = Chain("filter", "OUTPUT", "MESHWORK-OUTPUT", f'-p udp -m comment --comment "{MARK}packets of programs on this host"')
OUTGOING = Chain("filter", "OUTPUT", "MESHWORK-SWARM-OUT", f'-m comment --comment "{MARK}ports of the peers"')
PARTS = {SWARM: "entries", PUBLISHED: "published", OUTPUT: "output", OUTGOING: "outgoing"}
"""The attribute of a Layer with the rules of each chain."""


def render_outgoing(desired: Desired, family: int) -> tuple[Entry, ...] | None:
    """Return the rules that let this host reach its peers. None if it needs none."""
    if not desired.opens_output:
        return None
    to_peers = f"-m set --match-set {SETS[family]} dst"
    matches = []
    for rule, (_subject, address, interface) in desired.opened(family):
        # an ACCEPT would skip the chain that blocks programs, if its jump comes later
        is_kernel_only = (rule.protocol, rule.port) == ("udp", desired.kernel_only_port)
        match = _to_port(rule) + (" -m owner ! --socket-exists" if is_kernel_only else "")
        match = f"-o {interface} {match}" if interface else match
        matches.append((rule, f"-d {address}/{PREFIX_LENGTH[family]} {match}" if address else f"{match} {to_peers}"))
    matches += [(rule, f"-p tcp -m tcp --sport {rule.port} -m conntrack --ctdir REPLY {to_peers}") for rule in desired.answered]
    return tuple(_read_entry(_entry(match, rule.purpose, "ACCEPT", "", "", OUTGOING).text) for rule, match in matches) or None


def render_output(desired: Desired) -> tuple[Entry, ...]:
    """Return the rule for packets that this host sends. The kernel's own VXLAN packets do not belong to a socket (xt_owner)."""
    match = f"-p udp -m udp --dport {desired.kernel_only_port} -m owner --socket-exists"
    return (_entry(match, "programs", "DROP", "block", f"{desired.kernel_only_port}/udp", OUTPUT),)


def render_published(desired: Desired, family: int) -> tuple[Entry, ...]:
    """Return the rules for published ports. Other clients get no answer, since REJECT only exists in the filter table."""
    return tuple(entry for published in desired.published for entry in _render_published(published, family))


def _render_published(published: Published, family: int) -> list[Entry]:
    match = f"-p {published.protocol} -m {published.protocol} --dport {range_text(published.ports, ':')}"
    allowed = [(f"{match} -m set --match-set {SETS[family]} src", PEERS)] if published.peers else []
    for source in published.sources[family]:
        subnet = source if "/" in source else f"{source}/{PREFIX_LENGTH[family]}"
        # iptables-save omits a source that matches every address.
        allowed.append((match, "") if subnet.endswith("/0") else (f"-s {subnet} {match}", source))
    port = (published.ports, published.protocol)
    entries = [
        _entry(match, "published", "RETURN", "allow", _from(published.subject, source), PUBLISHED, port, (source,))
        for match, source in allowed
    ]
    return [*entries, _entry(match, "published, other clients", "DROP", "block", published.subject, PUBLISHED, port)]


def _from(subject: str, source: str) -> str:
    return f"{subject} from {source or 'any client'}"


def render_chain(desired: Desired, family: int) -> tuple[Entry, ...]:
    """Return the rules for the ports of the swarm, for one address family.

    Other hosts get the error "administratively prohibited", to distinguish a blocked port from a port without a listener. ESP of other
    hosts is not blocked, since another VPN can use it.
    """
    ports: dict[str, list[int]] = {}
    for protocol, port in desired.restricted:
        ports.setdefault(protocol, []).append(port)
    restricted = [(protocol, ",".join(map(str, sorted(numbers)))) for protocol, numbers in ports.items()]
    reject = f"REJECT --reject-with {REJECT[family]}"
    loopback = [
        _entry(f"-i lo -p {protocol} -m multiport --dports {numbers}", "this host", "ACCEPT", "loopback", f"{numbers}/{protocol}")
        for protocol, numbers in restricted
    ]
    block = [
        _entry(f"-p {protocol} -m multiport --dports {numbers}", "other hosts", reject, "block", f"{numbers}/{protocol}")
        for protocol, numbers in restricted
    ]
    allow = [_allow(rule, family) for rule in desired.rules]
    return (*loopback, *allow, *block)


def _to_port(rule: PeerRule) -> str:
    if rule.port is None:
        return f"-p {rule.protocol}"
    return f"-p {rule.protocol} -m {rule.protocol} --dport {rule.port}"


def _allow(rule: PeerRule, family: int) -> Entry:
    match = _to_port(rule)
    if rule.ipsec:
        match += " -m policy --dir in --pol ipsec"
    return _entry(f"{match} -m set --match-set {SETS[family]} src", rule.purpose, "ACCEPT", "allow", rule.subject)


def _entry(
    match: str,
    purpose: str,
    target: str,
    verb: str,
    subject: str,
    chain: Chain = SWARM,
    port: tuple[range, str] | None = None,
    sources: tuple[str, ...] = (),
) -> Entry:
    text = canonical(f'-A {chain.name} {match} -m comment --comment "{MARK}{purpose}" -j {target}')
    return Entry(text, verb, subject, port, sources)


def canonical(line: str) -> str:
    """Return the same text for the same rule, for all versions of iptables."""
    try:
        words = shlex.split(line)
    except ValueError:
        return line.strip()
    unified = (BARE_PROTOCOLS.get(word, word) if words[index - 1] == "-p" else word for index, word in enumerate(words))
    return " ".join(f'"{word}"' if " " in word or not word else word for word in unified)


@dataclass(frozen=True)
class Saved:
    """The output of iptables-save for one chain of this collection. `entries` is None if the chain does not exist.

    `jumps` are the rules of the built-in chain that jump to it, as printed. `number` is the correct position of the jump, from 1 and
    without other jumps to this chain. `attached` is true if there is exactly one jump, with the correct text and position.
    """

    entries: tuple[Entry, ...] | None = None
    jumps: tuple[str, ...] = ()
    number: int = 1
    attached: bool = False


def read_saved(text: str, chain: Chain = SWARM) -> Saved:
    """Read the output of iptables-save, or a file for iptables-restore."""
    chains = split_table(text, chain.table)
    entries = tuple(map(_read_entry, chains[chain.name].lines)) if chain.name in chains else None
    hooked = chains[chain.hook].lines if chain.hook in chains else []
    jumps = tuple(line for line in hooked if chain.name in line and _target(line) == chain.name)
    others = [line for line in hooked if line not in jumps]
    first, last = _valid_numbers(others)
    number = 1 + sum(1 for line in hooked[: hooked.index(jumps[0])] if line not in jumps) if jumps else 0
    attached = len(jumps) == 1 and canonical(jumps[0]) == canonical(f"-A {chain.jump}") and first <= number <= last
    return Saved(entries, jumps, first, attached)


def _valid_numbers(others: Sequence[str]) -> tuple[int, int]:
    """Return the first and the last valid position of the jump in the built-in chain.

    It must come after the rules with which Docker drops cleartext VXLAN of encrypted networks. Otherwise the rule for peers would accept
    these packets. Docker inserts them at the top (libnetwork, overlay driver: `-p udp ... --dport 4789 -m u32|bpf ... -j DROP`).
    It must come before the first rule that decides about every packet.
    """
    first = 1 + max((index for index, line in enumerate(others, 1) if _drops_cleartext_vxlan(line)), default=0)
    end = next((index for index, line in enumerate(others, 1) if _FINAL.match(line)), len(others) + 1)
    return first, max(first, end)


_FINAL = re.compile(r"-A (INPUT|OUTPUT|PREROUTING) -j (ACCEPT|DROP|REJECT)\b")


def _drops_cleartext_vxlan(line: str) -> bool:
    return "-p udp" in line and (" -m u32 " in line or " -m bpf " in line) and _target(line) == "DROP"


def _target(line: str) -> str:
    words = canonical(line).split()
    return words[words.index("-j") + 1] if "-j" in words[:-1] else ""


_PORTS = re.compile(r"--[ds]ports? (\S+)")
_PROTOCOL = re.compile(r"-p (\S+)")
_SOURCE = re.compile(r"-s (\S+?)(?:/32|/128)?(?:\s|$)")
_DESTINATION = re.compile(r"(?:-d (\S+)/\d+ )?(?:-o (\S+) )?-p ")
_VERBS = {"REJECT": "block", "DROP": "block"}


def _read_entry(line: str) -> Entry:
    """Parse a rule from its text. Without the mark of this collection, it has no verb."""
    text = canonical(line)
    if MARK not in line:
        return Entry(text)
    protocol, ports, source = _PROTOCOL.search(text), _PORTS.search(text), _SOURCE.search(text)
    subject = protocol.group(1) if protocol else "all"
    if ports:
        subject = f"{ports.group(1).replace(':', '-')}/{subject}"
    subject = f"{subject} inside IPsec" if " --pol ipsec " in text else subject
    subject = subject if ports else subject.upper()
    verb = _VERBS.get(_target(line), "loopback" if "-i lo" in text else "allow")
    if text.startswith(f"-A {OUTGOING.name} ") and (destination := _DESTINATION.search(text)):
        return Entry(text, verb, REPLIES.format(subject)) if " --sport " in text else Opening(subject, *destination.groups("")).entry(text)
    if not (text.startswith(f"-A {PUBLISHED.name} ") and ports and protocol):
        return Entry(text, verb, subject)
    port = (port_range(ports.group(1)), protocol.group(1))
    if verb == "block":
        return Entry(text, verb, subject, port)
    if source:
        client = source.group(1)
    elif "--match-set" in text:
        client = PEERS
    else:
        client = ""
    return Entry(text, verb, _from(subject, client), port, (client,))


def restore_text(lines: Mapping[Chain, Sequence[str]]) -> str:
    """Return the input of iptables-restore: one transaction for each table that changes."""
    tables: dict[str, list[str]] = {}
    for chain, own in lines.items():
        tables.setdefault(chain.table, []).extend(own)
    return "".join(f"{line}\n" for table, own in tables.items() if own for line in (f"*{table}", *own, "COMMIT"))


def chain_lines(chain: Chain, entries: Sequence[Entry]) -> tuple[str, ...]:
    """Return the lines that replace all rules of a chain, for `iptables-restore --noflush`."""
    return (f":{chain.name} - [0:0]", *(entry.text for entry in entries))


def read_set(text: str, family: int) -> tuple[tuple[str, ...], bool]:
    """Parse the members of a set from the output of `ipset save`, and whether the set has the type that this module creates."""
    members, valid = [], True
    for line in text.splitlines():
        words = line.split()
        if words[:1] == ["create"]:
            valid = words[2:5] == ["hash:ip", "family", SET_FAMILY[family]] and "timeout" not in words
        elif words[:1] == ["add"] and len(words) >= 3:
            members.append(words[2])
    return in_order(members), valid


def set_lines(family: int, added: Sequence[str], removed: Sequence[str] = (), create: bool = False) -> tuple[str, ...]:
    """Return the lines that change one set, for `ipset -exist restore`."""
    name = SETS[family]
    lines = [f"create {name} hash:ip family {SET_FAMILY[family]}"] if create else []
    lines += [f"add {name} {address}" for address in added]
    lines += [f"del {name} {address}" for address in removed]
    return tuple(lines)
