# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads the firewall of the host, and asks it what happens to the packets of a swarm."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Any, NamedTuple

from ..._base.core.commands import Command
from ..._base.core.errors import CommandFailed
from ..._base.system.host import Host
from ..._firewall.docker_copy.read_copy import replaced_tables, unlisted_tables
from ..._firewall.encryption.docker_encryption import MARKING
from ..._firewall.encryption.encryption_order import Table, Tunnel, better_position, sent_packets, worst_marking
from ..._firewall.rules.guard import unlisted_problem
from ..._firewall.ruleset.docker_rules import has_jumps, marks_in_nftables, marks_unknown_network, port_chains
from ..._firewall.ruleset.iptables import from_iptables
from ..._firewall.ruleset.model import DENIED, NFT, Chain, Place, Rule, Ruleset
from ..._firewall.ruleset.packet import INCOMING, OUTGOING, Packet
from ..._firewall.ruleset.walk import Outcome, translate, walk
from ..flows.clients import SOMEWHERE
from ..flows.model import Fix
from ..flows.owners import (
    FIREWALLD,
    IP6TABLES_FILES,
    IPTABLES_FILES,
    NFTABLES_FILES,
    PROGRAMS,
    UFW,
    Installed,
    is_ours,
    named,
    owner_of_rule,
)
from ..flows.rule_fixes import peer_fix, source_fix
from .cluster import GWBRIDGE
from .read_host import text_of
from .read_nftables import read_nftables

Shown = dict[str, Any]
LEGACY_TABLES = Path("/proc/net/ip_tables_names")
LEGACY_IPV6_TABLES = Path("/proc/net/ip6_tables_names")
BACKENDS = {True: "legacy", False: "nft"}
IPTABLES = "rules of iptables"


@dataclass(frozen=True)
class Swarm:
    """What the firewall must let pass on this host.

    `peers` are the addresses of the other nodes, `address` is the own one, and `interface` leads to them. `published` are the ports of
    services. `encrypted` are the VNIs of encrypted networks.
    """

    address: str
    interface: str
    peers: Sequence[str]
    data_path_port: int
    manager: bool
    published: Collection[int] = ()
    encrypted: Collection[int] = ()
    gateway: str = ""
    bridge: str = GWBRIDGE
    gossip: tuple[str, str] = ("", "")
    """The address and interface for 7946 and 2377."""
    all_addresses: Collection[str] = ()

    def ports(self) -> Iterator[tuple[str, Packet]]:
        """Yield the packets between the nodes, each with the name of its port."""
        yield f"{self.data_path_port}/udp", Packet("udp", self.data_path_port, sent_by_program=False)
        yield "7946/tcp", Packet("tcp", 7946)
        yield "7946/udp", Packet("udp", 7946, source_port=7946)
        yield "2377/tcp", Packet("tcp", 2377)
        yield "esp", Packet("esp", sent_by_program=False)
        yield f"{self.data_path_port}/udp after decryption", Packet("udp", self.data_path_port, sent_by_program=False, ipsec=True)


class Denial(NamedTuple):
    """A rule that closes a port. A `partial` one applies to some packets only, and an `uncertain` one possibly to none."""

    place: Place
    partial: bool = False
    uncertain: bool = False
    redirects: bool = False
    source: str = ""
    """The other source address that it gives to the packets."""


class HostRules(NamedTuple):
    """All rules of a host. `saved` has those of iptables by program, and `unread` the reason for each kind that is missing."""

    ruleset: Ruleset
    saved: Mapping[str, str]
    unread: Mapping[str, str]
    installed: Installed = Installed()
    replaced: Sequence[str] = ()
    """The tables of Docker that a tool has replaced with one of nftables."""


def read_firewall(host: Host, swarm: Swarm, has_iptables: bool, chains: Sequence[Mapping[str, Any]] = ()) -> Shown:
    """Return what the rules of the host do with the packets of the swarm."""
    return judge_firewall(read_host_rules(host, has_iptables, chains), swarm)


def read_installed(host: Host) -> Installed:
    """Return the programs and files with which a fix can last."""
    files = {file: text_of(file) for file in (*IPTABLES_FILES, *IP6TABLES_FILES, *NFTABLES_FILES)}
    return Installed(list(filter(host.has, PROGRAMS)), files)


def read_host_rules(host: Host, has_iptables: bool, chains: Sequence[Mapping[str, Any]] = ()) -> HostRules:
    """Read the rules. `chains` are those of nftables in the kernel."""
    unread: dict[str, str] = {}
    saved: dict[str, str] = {}
    sets = ""
    if has_iptables:
        saved, sets = _iptables(host, unread)
    else:
        unread[IPTABLES] = "the program iptables-save is missing"
    of_iptables = [from_iptables(text, sets, program) for program, text in saved.items()]
    ruleset = sum(of_iptables, Ruleset()) + read_nftables(host, chains, unread)
    unlisted = unlisted_tables(saved.get("iptables", ""))
    replaced = replaced_tables(4, unlisted)
    if unlisted and not replaced:
        # the other tables still show what they deny
        saved, unread[IPTABLES] = {}, " ".join(str(unlisted_problem(table)) for table in unlisted).removesuffix(".")
    return HostRules(ruleset, saved, unread, replaced=replaced)


def read_ipv6_rules(host: Host, rules: HostRules, unread: dict[str, str]) -> Ruleset:
    """Return the rules that an IPv6 packet passes. Those of nftables are among the `rules`."""
    saved, sets = _iptables(host, unread, "ip6tables") if host.has("ip6tables-save") else ({}, "")
    of_nftables = replace(rules.ruleset, chains=tuple(chain for chain in rules.ruleset.chains if chain.program == NFT))
    return sum((from_iptables(text, sets, name) for name, text in saved.items()), of_nftables)


def judge_firewall(rules: HostRules, swarm: Swarm) -> Shown:
    """Return the closed ports between the nodes. If iptables was read, also which rules of Docker apply."""
    ruleset, saved, unread = rules.ruleset, rules.saved, dict(rules.unread)
    if ":" in swarm.address:
        unread["firewall rules for IPv6"] = "between the nodes, only those for IPv4 are checked"
    denied = [*_denied(rules, swarm)] if ruleset.chains else []
    if not saved:
        return {"denied": denied, "unread": unread}
    of_docker = port_chains(ruleset)
    mangle = [Table(text, MARKING) for text in saved.values()]
    return {
        "denied": denied,
        "unread": unread,
        # the Engine of a worker does not show the protocols
        "published": {
            f"{port}/{protocol}": _published(ruleset, of_docker, swarm, port, protocol)
            for port in sorted(swarm.published)
            for protocol in ("tcp", "udp")
        },
        "has_jumps": has_jumps(ruleset),
        "egress": _egress(ruleset, swarm),
        "encryption": {str(vni): _encryption(ruleset, mangle, swarm, vni) for vni in sorted(swarm.encrypted)},
        **({"replaced": list(rules.replaced)} if rules.replaced else {}),
    }


def _iptables(host: Host, unread: dict[str, str], program: str = "iptables") -> tuple[dict[str, str], str]:
    """Return the saved rules by program, and the saved sets. Packets must also pass the other backend of iptables."""
    try:
        saved = host.output(Command((f"{program}-save",)))
        sets = host.output(Command(("ipset", "save"))) if "--match-set" in saved and host.has("ipset") else ""
    except CommandFailed as error:
        unread[f"rules of {program}"] = str(error)
        return {}, ""
    if "--match-set" in saved and not host.has("ipset"):
        unread["sets of iptables"] = "the program ipset is missing"
    found = {program: saved}
    nftables = "(nf_tables)" in saved.partition("\n")[0]
    other = f"{program}-{BACKENDS[nftables]}-save"
    if (nftables and not text_of(LEGACY_TABLES if program == "iptables" else LEGACY_IPV6_TABLES)) or (not nftables and not host.has(other)):
        return found, sets
    try:
        text = host.output(Command((other,)))
    except CommandFailed as error:
        # iptables-nft-save also fails if the kernel does not support nftables
        if nftables:
            unread[f"rules of {program}-legacy"] = str(error)
        return found, sets
    if "\n-A " in text or " DROP " in text:
        found[other.removesuffix("-save")] = text
    return found, sets


def _denial(ruleset: Ruleset, packet: Packet, hooks: Sequence[str]) -> tuple[Denial, Packet] | None:
    """Return the rule that keeps a packet between the nodes from its receiver, and the packet at this rule."""
    outcome = walk(ruleset, packet, hooks)
    if outcome.plain.translated_by and outcome.plain.packet.original and all(way.denied or way.packet.original for way in outcome.ways):
        way = translate(ruleset, packet, hooks[0]).plain
        return Denial(way.translated_by or outcome.plain.translated_by, redirects=True), way.packet
    if outcome.denied_by:
        return Denial(outcome.denied_by), outcome.ways[-1].packet
    possible = _possible_denials(outcome)
    for place, rule in possible:
        if rule.on("chance"):
            return Denial(place, partial=True), packet
    for place, rule in possible:
        # without a port, unknown matches are for unusual packets, and a set is a list of bans
        if rule.on("port") and not any(match.ipset for match in rule.on("source", "destination")):
            return Denial(place, partial=True, uncertain=True), packet
    sent = outcome.plain
    if sent.translated_by and sent.packet.masqueraded and sent.packet.source not in ("", packet.source):
        # behind NAT, this can be the address that the other nodes know
        return Denial(sent.translated_by, uncertain=True, source=sent.packet.source), packet
    return None


def _possible_denials(outcome: Outcome) -> list[tuple[Place, Rule]]:
    """Return the rules that deny a packet if only their own unknown match applies."""
    places = [way.assumed[0] for way in outcome.ways if way.assumed == (way.decided_by,)]
    return [(place, place.rule) for place in places if place.rule and place.rule.target in DENIED]


def _denied(rules: HostRules, swarm: Swarm) -> Iterator[Shown]:
    """Yield the ports between the nodes that the rules close, each with the peers and the rule."""
    found: dict[tuple[str, str, Denial], dict[str, Fix]] = {}
    # the rules for IPv6 are in ip6tables
    ipv4_peers = [peer for peer in swarm.peers if ":" not in peer]
    for peer in ipv4_peers:
        for port, packet in swarm.ports():
            for direction, way_packet, hooks in _ways(swarm, port, packet, peer):
                if (direction == "out" and way_packet.ipsec) or (direction == "in" and port == "2377/tcp" and not swarm.manager):
                    continue
                ended = _denial(rules.ruleset, way_packet, hooks)
                if ended:
                    denial, last = ended
                    found.setdefault((port, direction, denial), {})[peer] = _fix(denial, last, rules.installed, swarm)
    for (port, direction, (place, partial, uncertain, redirects, source)), fixes in found.items():
        entry = {"port": port, "direction": direction, "partial": partial, "uncertain": uncertain, "peers": list(fixes)}
        entry.update(rule=named(place), owner=owner_of_rule(place), redirects=redirects, is_policy=not place.rule, source=source)
        if not _is_for_role(place):
            entry["fixes"] = {peer: fix._asdict() for peer, fix in fixes.items()}
        yield entry


def _fix(denial: Denial, packet: Packet, installed: Installed, swarm: Swarm) -> Fix:
    if denial.source:
        return source_fix(packet, denial.place, denial.source, swarm.all_addresses, installed)
    return peer_fix(packet, denial.place, installed)


def _is_for_role(place: Place) -> bool:
    """Return whether the role firewall opens the ports of the swarm before a rule or a policy."""
    chain = place.chain
    if is_ours(place) or owner_of_rule(place) in (UFW, FIREWALLD):
        return True
    return not place.rule and (chain.program, chain.table) == ("iptables", "filter")


def _ways(swarm: Swarm, port: str, packet: Packet, peer: str) -> Iterator[tuple[str, Packet, Sequence[str]]]:
    """Yield the packets between this host and a peer, and the replies of TCP, each with its chains.

    The direction is that of the first packet.
    """
    own, interface = swarm.gossip if port.startswith(("7946/", "2377/")) else (swarm.address, swarm.interface)
    received = replace(packet, source=peer, destination=own, incoming=interface)
    sent = replace(packet, source=own, destination=peer, outgoing=interface, from_host=True, to_host=False)
    yield "in", received, INCOMING
    yield "out", sent, OUTGOING
    if packet.protocol == "tcp":
        yield "in", received.reply(), OUTGOING
        yield "out", sent.reply(), INCOMING


def _published(ruleset: Ruleset, of_docker: Collection[Chain], swarm: Swarm, port: int, protocol: str) -> Shown:
    """Return where a rule forwards a published port, "" if none does."""
    packet = Packet(protocol, port, destination=swarm.address, incoming=swarm.interface)
    outcome = translate(ruleset, packet, "PREROUTING")
    # a rule of another program takes the port only if no client can reach that of Docker
    to_docker = [way for way in outcome.ways if way.translated_by and way.translated_by.chain in of_docker]
    way = min(to_docker, key=lambda way: len(way.assumed), default=outcome.plain)
    return {"to": f"{way.packet.destination}:{way.packet.port}" if way.translated_by else ""}


def _egress(ruleset: Ruleset, swarm: Swarm) -> Shown:
    """Return whether a rule translates the addresses on docker_gwbridge."""
    if not swarm.gateway:
        return {}
    packet = Packet("tcp", 443, swarm.gateway, SOMEWHERE[0], swarm.bridge, swarm.interface, to_host=False)
    return {"translated": translate(ruleset, packet, "POSTROUTING").plain.packet.masqueraded}


def _encryption(ruleset: Ruleset, tables: Sequence[Table], swarm: Swarm, vni: int) -> Shown:
    """Return whether the rules mark the packets of an encrypted network for IPsec, and drop those that arrive unencrypted.

    `overruled` is the rule that gives them another mark. `number` is the position for a marking rule: 0 is the end, and None is nowhere.
    """
    peers = swarm.peers or SOMEWHERE[:1]
    tunnels = [Tunnel(swarm.address, peer, swarm.interface) for peer in peers]
    packets = sent_packets(tables[0], tunnels, swarm.data_path_port, vni)
    markings = [worst_marking(table, table.lines, packets) for table in tables]
    marked = any(marking.is_marked for marking in markings) or marks_unknown_network(ruleset) or marks_in_nftables(ruleset, packets)
    cleartext = Packet("udp", swarm.data_path_port, peers[0], swarm.address, swarm.interface, vni=vni, sent_by_program=False)
    received = walk(ruleset, cleartext, INCOMING)
    # a later Docker can select the network in a way that is not known
    may_drop = any(rule.value("policy") == "none" for _place, rule in _possible_denials(received))
    found: Shown = {"marked": marked, "guarded": received.denied or may_drop}
    if marked:
        return found
    position = better_position(tables[0], tables[0].lines, packets)
    if position is None:
        found["number"] = None
    elif position < len(tables[0].lines):
        found["number"] = position + 1
    return {"overruled": next((marking.cause for marking in markings if marking.is_overruled), ""), "number": 0, **found}


def published_ports(networks: Iterable[Mapping[str, Any]], containers: Iterable[Mapping[str, Any]]) -> set[int]:
    """Return the ports of the routing mesh ("Target: 80, Publish: 8080" of the ingress network), and those of containers ("80/tcp")."""
    found = {
        port.rpartition(" ")[2]
        for network in networks
        if network["ingress"]
        for service in network["services"].values()
        for port in service["ports"]
    }
    found |= {port.partition("/")[0] for container in containers for port in container["ports"]}
    return {int(port) for port in found if port.isdigit() and int(port)}
