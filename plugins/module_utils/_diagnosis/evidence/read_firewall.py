# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads the firewall of the host, and asks it what happens to the packets of a swarm."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Any, NamedTuple

from ..._base.core.commands import Command
from ..._base.core.errors import CommandFailed
from ..._base.system.host import Host
from ..._firewall.encryption.docker_encryption import MARKING
from ..._firewall.encryption.encryption_order import Table, Tunnel, better_position, sent_packets, worst_marking
from ..._firewall.rules.user_chain import user_rules
from ..._firewall.ruleset.docker_rules import marks_unknown_network, port_chains
from ..._firewall.ruleset.exemption import exemption
from ..._firewall.ruleset.iptables import from_iptables
from ..._firewall.ruleset.matches import inside
from ..._firewall.ruleset.model import DENIED, Chain, Place, Rule, Ruleset
from ..._firewall.ruleset.packet import FORWARDED, INCOMING, OUTGOING, Packet
from ..._firewall.ruleset.walk import Outcome, translate, walk
from .cluster import GWBRIDGE
from .read_nftables import read_nftables

Shown = dict[str, Any]
LEGACY_TABLES = Path("/proc/net/ip_tables_names")
BACKENDS = {True: "iptables-legacy-save", False: "iptables-nft-save"}
IPTABLES = "rules of iptables"
SOMEWHERE = "192.0.2.1"
"""An address outside of the swarm (RFC 5737)."""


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
    bridges: Mapping[str, str] = field(default_factory=dict)
    """The names of the bridges by their addresses, with prefix lengths."""
    gossip: tuple[str, str] = ("", "")
    """The address and interface for 7946 and 2377."""
    clients: Sequence[str] = ()
    """The nodes that send connections to the published ports of this host."""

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

    rule: str
    partial: bool = False
    uncertain: bool = False


def read_firewall(host: Host, swarm: Swarm, uses_iptables: bool, chains: Sequence[Mapping[str, Any]] = ()) -> Shown:
    """Return what the rules of the host do with the packets of the swarm. If Docker `uses_iptables`, also what its own rules do.

    `chains` are those of nftables in the kernel. `unread` has the reason for each kind of rules that is missing in the result.
    """
    unread: dict[str, str] = {}
    saved: dict[str, str] = {}
    sets = ""
    if uses_iptables:
        saved, sets = _iptables(host, unread)
    elif host.has("iptables-save"):
        unread[IPTABLES] = "Docker uses nftables"
    else:
        unread[IPTABLES] = "the program iptables-save is missing"
    of_iptables = [from_iptables(text, sets, program) for program, text in saved.items()]
    ruleset = sum(of_iptables, Ruleset()) + read_nftables(host, chains, unread)
    if ":" in swarm.address:
        unread["firewall rules for IPv6"] = "only those for IPv4 are checked"
    denied = [*_denied(ruleset, swarm)] if ruleset.chains else []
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
        "user_rules": user_rules(saved["iptables"]),
        "egress": _egress(ruleset, swarm),
        "encryption": {str(vni): _encryption(ruleset, mangle, swarm, vni) for vni in sorted(swarm.encrypted)},
    }


def _iptables(host: Host, unread: dict[str, str]) -> tuple[dict[str, str], str]:
    """Return the saved rules by program, and the saved sets. Packets must also pass the other backend of iptables."""
    try:
        saved = host.output(Command(("iptables-save",)))
        sets = host.output(Command(("ipset", "save"))) if "--match-set" in saved and host.has("ipset") else ""
    except CommandFailed as error:
        unread[IPTABLES] = str(error)
        return {}, ""
    if "--match-set" in saved and not host.has("ipset"):
        unread["sets of iptables"] = "the program ipset is missing"
    found = {"iptables": saved}
    nftables = "(nf_tables)" in saved.partition("\n")[0]
    other = BACKENDS[nftables]
    if (nftables and not _has_legacy_tables()) or (not nftables and not host.has(other)):
        return found, sets
    try:
        text = host.output(Command((other,)))
    except CommandFailed as error:
        # iptables-nft-save also fails if the kernel does not support nftables
        if nftables:
            unread["rules of iptables-legacy"] = str(error)
        return found, sets
    if "\n-A " in text or " DROP " in text:
        found[other.removesuffix("-save")] = text
    return found, sets


def _has_legacy_tables() -> bool:
    try:
        return bool(LEGACY_TABLES.read_text(encoding="ascii").strip())
    except OSError:
        return False


def _named(place: Place | None) -> str:
    return f"{place.chain.program}: {place}" if place else ""


def _denial(ruleset: Ruleset, packet: Packet, hooks: Sequence[str]) -> Denial | None:
    """Return the rule that keeps a packet between the nodes from its receiver."""
    outcome = walk(ruleset, packet, hooks)
    if outcome.plain.packet.original and all(way.denied or way.packet.original for way in outcome.ways):
        return Denial(_named(translate(ruleset, packet, hooks[0]).plain.translated_by))
    if outcome.denied:
        return Denial(_named(outcome.denied_by))
    possible = _possible_denials(outcome)
    for place, rule in possible:
        if rule.on("chance"):
            return Denial(_named(place), partial=True)
    for place, rule in possible:
        # without a port, unknown matches are for unusual packets, and a set is a list of bans
        if rule.on("port") and not any(match.ipset for match in rule.on("source", "destination")):
            return Denial(_named(place), partial=True, uncertain=True)
    return None


def _possible_denials(outcome: Outcome) -> list[tuple[Place, Rule]]:
    """Return the rules that deny a packet if only their own unknown match applies."""
    places = [way.assumed[0] for way in outcome.ways if way.assumed == (way.decided_by,)]
    return [(place, place.rule) for place in places if place.rule and place.rule.target in DENIED]


def _denied(ruleset: Ruleset, swarm: Swarm) -> Iterator[Shown]:
    """Yield the ports between the nodes that the rules close, each with the peers and the rule."""
    found: dict[tuple[str, str, Denial], list[str]] = {}
    # the rules for IPv6 are in ip6tables
    ipv4_peers = [peer for peer in swarm.peers if ":" not in peer]
    for peer in ipv4_peers:
        for port, packet in swarm.ports():
            for direction, way_packet, hooks in _ways(swarm, port, packet, peer):
                if (direction == "out" and way_packet.ipsec) or (direction == "in" and port == "2377/tcp" and not swarm.manager):
                    continue
                denial = _denial(ruleset, way_packet, hooks)
                if denial:
                    found.setdefault((port, direction, denial), []).append(peer)
    for (port, direction, denial), peers in found.items():
        yield {"port": port, "direction": direction, **denial._asdict(), "peers": peers}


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
    """Return where a rule forwards a published port ("" if none does), and the rule that denies it on the way. REDIRECT gives ":PORT".

    `exempt` is a rule that keeps the packets from the one that would forward them. `limit` is one that denies the `clients` only.
    A `foreign` rule is not one of Docker.
    """
    packet = Packet(protocol, port, destination=swarm.address, incoming=swarm.interface)
    outcome = translate(ruleset, packet, "PREROUTING")
    # a rule of another program takes the port only if no client can reach that of Docker
    to_docker = [way for way in outcome.ways if way.translated_by and way.translated_by.chain in of_docker]
    way = min(to_docker, key=lambda way: len(way.assumed), default=outcome.plain)
    place = way.translated_by
    if not place or not place.rule:
        return {"to": "", "rule": "", "denied": "", "exempt": _named(exemption(ruleset, packet, "PREROUTING"))}
    to = place.rule.to
    if not (to.address and way.packet.destination and way.packet.port):
        return {"to": f":{to.port or to.address}", "rule": _named(place), "foreign": not to_docker, "denied": ""}
    bridge = next((name for subnet, name in swarm.bridges.items() if inside(to.address, subnet)), GWBRIDGE)
    sent = replace(way.packet, outgoing=bridge, to_host=False)
    limits = (walk(ruleset, replace(sent, source=client), FORWARDED).denied_by for client in swarm.clients if protocol == "tcp")
    return {
        "to": f"{sent.destination}:{sent.port}",
        "rule": _named(place),
        "foreign": not to_docker,
        "denied": _named(walk(ruleset, sent, FORWARDED).denied_by),
        "limit": _named(next(filter(None, limits), None)),
    }


def _egress(ruleset: Ruleset, swarm: Swarm) -> Shown:
    """Return whether containers reach other networks through docker_gwbridge: its addresses are translated, and no rule denies it."""
    if not swarm.gateway:
        return {}
    packet = Packet("tcp", 443, swarm.gateway, SOMEWHERE, GWBRIDGE, swarm.interface, to_host=False)
    translated = translate(ruleset, packet, "POSTROUTING").plain.packet.masqueraded
    exempt = None if translated else exemption(ruleset, packet, "POSTROUTING")
    return {"translated": translated, "denied": _named(walk(ruleset, packet, FORWARDED).denied_by), "exempt": _named(exempt)}


def _encryption(ruleset: Ruleset, tables: Sequence[Table], swarm: Swarm, vni: int) -> Shown:
    """Return whether the rules mark the packets of an encrypted network for IPsec, and drop those that arrive unencrypted.

    `overruled` is the rule that gives them another mark. `number` is the position for a marking rule: 0 is the end, and None is nowhere.
    """
    peers = swarm.peers or [SOMEWHERE]
    tunnels = [Tunnel(swarm.address, peer, swarm.interface) for peer in peers]
    packets = sent_packets(tables[0], tunnels, swarm.data_path_port, vni)
    markings = [worst_marking(table, table.lines, packets) for table in tables]
    marked = any(marking.is_marked for marking in markings) or marks_unknown_network(ruleset)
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
