# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the other rules of a host block although the inventory allows it: packets to the peers, and listed clients. Pure."""

from __future__ import annotations

import ipaddress
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import NamedTuple, TypedDict

from .._base.core.plan import Problem
from .outgoing import Outgoing
from .removal.commands import TO_KEEP, allow_commands
from .removal.plan import Way, sent_packet
from .removal.verdicts import End, by_base_chain, denials
from .rules.model import Desired, Published
from .rules.plan import join_words
from .ruleset.docker_rules import BRIDGES
from .ruleset.model import NFT, Chain, Ruleset
from .ruleset.nftables_parse import PROGRAMS
from .ruleset.packet import Packet

FIREWALLD_TABLE = "inet firewalld"
OUTPUT_POLICY = "OUT_"
"""In iptables, the chains of firewalld's policies for the output begin like this."""


@dataclass(frozen=True)
class HostRules:
    """The `rulesets` of a host by address family, and its `backend`. It `has_direct` rules of firewalld for its output."""

    backend: str
    rulesets: Mapping[int, Ruleset]
    has_direct: bool = False


class Denial(NamedTuple):
    """A packet that ends in the rules of a `firewall`. The backend `can_open` its way."""

    subject: str
    packet: Packet
    firewall: str
    end: End
    is_certain: bool
    can_open: bool


class ClosedPort(TypedDict):
    """A limited port whose listed clients of one address family would not reach a program on the host."""

    port: int
    protocol: str
    family: int
    warning: str


@dataclass(frozen=True)
class Blocked:
    """The denied `output`, the closed ports that are `in_use` by a program, and the `unused` ones."""

    output: Sequence[Denial] = ()
    in_use: Sequence[ClosedPort] = ()
    unused: Sequence[ClosedPort] = ()
    outgoing: Outgoing = field(default_factory=Outgoing)

    @property
    def needs_outgoing_rules(self) -> bool:
        return any(denial.can_open for denial in self.output)

    def warnings(self) -> list[str]:
        """Return the listed clients that another firewall blocks, and the interfaces that are missing for now."""
        return [port["warning"] for port in self.in_use] + self.outgoing.warnings()

    def faults(self, has_steps: bool) -> Iterator[Problem]:
        """Yield what this host cannot send to its peers. Without steps, that includes what a rule denies before ours."""
        left = [denial for denial in self.output if denial.is_certain and not (denial.can_open and has_steps)]
        if left:
            subjects = join_words([denial.subject for denial in left])
            peers = join_words([denial.packet.destination for denial in left])
            reason = f"{left[0].firewall} blocks outgoing {subjects} to {peers}, in a place that the rules of the collection cannot open"
            yield Problem("firewall", f"this host does not reach its peers: {reason}", _fix(left))


def denied_output(rules: HostRules, outgoing: Outgoing) -> list[Denial]:
    """Return the packets of the swarm that this host cannot send to its peers."""
    return [denial for rule, way in outgoing.sends for denial in _denials(rules, rule.subject, sent_packet(rule, way))]


def listed_clients(limit: Published, desired: Desired, family: int, routes: Sequence[tuple[str, str]]) -> dict[str, str]:
    """Return the sources of a limit, each by one of its addresses. `routes` are subnets with their interfaces."""
    peers = desired.peers[family] if limit.peers else ()
    clients = {}
    for source in (*peers, *limit.sources[family]):
        subnet = ipaddress.ip_network(routed_part(source, routes))
        if not subnet.is_loopback:
            clients[str(subnet[subnet.num_addresses // 2])] = source
    return clients


def routed_part(source: str, routes: Sequence[tuple[str, str]]) -> str:
    """Return the part of a source in which its clients are.

    Tailscale routes only its peers, and not 100.64.0.0/10. Any other address of that range would seem to arrive on the uplink.
    """
    whole = ipaddress.ip_network(source, strict=False)
    if whole.prefixlen in (0, whole.max_prefixlen):
        return source
    parsed = [(ipaddress.ip_network(subnet, strict=False), interface) for subnet, interface in routes]
    overlapping = [(subnet, interface) for subnet, interface in parsed if subnet.version == whole.version and subnet.overlaps(whole)]
    covering = {interface: subnet for subnet, interface in overlapping if subnet.prefixlen <= whole.prefixlen}
    # two /1 routes replace a default route
    if any(subnet.prefixlen > 1 for subnet in covering.values()):
        return source
    parts = (str(subnet) for subnet, interface in overlapping if interface not in covering and not interface.startswith(BRIDGES))
    return next(parts, source)


def closed_port(rules: HostRules, port: int, protocol: str, sources: Mapping[Way, str]) -> ClosedPort | None:
    """Return a port if the input chains certainly deny one of its `sources`."""
    subject = f"{port}/{protocol}"
    denied: list[Denial] = []
    for way, source in sources.items():
        packet = Packet(protocol, port, way.source, way.destination, way.interface or None, source_port=None)
        certain = [denial for denial in _denials(rules, subject, packet) if denial.is_certain]
        denied += [denial._replace(packet=replace(packet, source=source)) for denial in certain]
    if not denied:
        return None
    clients = join_words([denial.packet.source for denial in denied])
    warning = (
        f"Port {subject}: {denied[0].firewall} blocks {clients}, which its limit lists. "
        f"A limit opens no port, and Docker does not open one for IPv6 or on the network host. {_fix(denied)}"
    )
    return ClosedPort(port=port, protocol=protocol, family=denied[0].packet.family, warning=warning)


def _denials(rules: HostRules, subject: str, packet: Packet) -> Iterator[Denial]:
    """Yield a denial for each base chain that the packet does not pass, unless a rule with an unknown match accepts it."""
    for base, outcome in by_base_chain(rules.rulesets[packet.family], packet).items():
        if outcome.plain.denied and (base.program == NFT or base.table == "filter"):
            *_earlier, end = denials(outcome)
            firewall = _firewall_of(rules, base, end)
            yield Denial(subject, packet, firewall, end, outcome.denied, firewall == rules.backend and _takes_rules(firewall, base, end))


def _firewall_of(rules: HostRules, base: Chain, end: End) -> str:
    """Return the program that manages the rule at which a packet ends."""
    if base.program == NFT:
        return "firewalld" if base.table == FIREWALLD_TABLE else "nftables"
    if rules.backend != "firewalld":
        return "ufw" if rules.backend == "ufw" else "iptables"
    if base.hook == "OUTPUT":
        is_managed = rules.has_direct or end.chain.startswith(OUTPUT_POLICY)
    else:
        is_managed = not any(ruleset.find(FIREWALLD_TABLE) for ruleset in rules.rulesets.values())
    return "firewalld" if is_managed else "iptables"


def _takes_rules(firewall: str, base: Chain, end: End) -> bool:
    """Return false for the table of a program, and for direct rules, which no policy overrules."""
    if firewall == "nftables":
        return not base.table.partition(" ")[2].startswith(PROGRAMS)
    return firewall != "firewalld" or base.program == NFT or end.chain.startswith(OUTPUT_POLICY)


def _fix(denied: Sequence[Denial]) -> str:
    commands = dict.fromkeys(command for each in denied for command in allow_commands(each.firewall, each.packet, each.end))
    to_keep = dict.fromkeys(TO_KEEP.get(each.firewall, "") for each in denied)
    return f"Run this on the host: `{'; '.join(commands)}`.{''.join(to_keep)}"
