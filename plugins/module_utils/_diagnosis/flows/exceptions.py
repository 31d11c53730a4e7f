# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The matches of a rule that lets a denied flow pass, for iptables and for nftables.

The limits of published ports are in PREROUTING. So an exception in this hook names its clients,
or excludes the packets for the host.
"""

from __future__ import annotations

from typing import NamedTuple

from ..._firewall.removal.commands import NUMBERS
from ..._firewall.ruleset.packet import Packet
from .follow import Stop
from .model import EGRESS, UNTRANSLATED, Flow


class Term(NamedTuple):
    """One match."""

    iptables: tuple[str, ...]
    nft: tuple[str, ...]


def _term(iptables: str, nft: str, *values: object) -> Term:
    words = tuple(map(str, values))
    return Term((*iptables.split(), *words), (*nft.split(), *words))


REPLIES = _term("-m conntrack --ctstate ESTABLISHED,RELATED --ctdir REPLY", "ct state established,related ct direction reply")
FOR_HOST = _term("-m addrtype --dst-type LOCAL", "fib daddr type local")
FOR_OTHERS = _term("-m addrtype ! --dst-type LOCAL", "fib daddr type != local")


def exceptions(flow: Flow, stop: Stop) -> list[list[Term]]:
    """Return the matches of each rule that is needed."""
    packet = stop.packet
    if _ignores_containers(stop):
        bridge = packet.outgoing if flow.is_inbound != packet.is_reply else packet.incoming
        return [[_term("-i", "iifname", bridge)], [_term("-o", "oifname", bridge)]]
    if packet.is_reply and stop.kind == UNTRANSLATED and not flow.is_inbound:
        # before connection tracking, only the ports that Linux gives to clients show the replies of all servers
        ports = Term(("-p", packet.protocol, "--dport", "32768:60999"), (packet.protocol, "dport", "32768-60999"))
        return [[_term("-i", "iifname", packet.incoming), ports, FOR_HOST]]
    if packet.is_reply:
        return [_reply(flow, packet)]
    return [_inbound(flow, packet) if flow.is_inbound else _outbound(flow, packet, stop.hook)]


def for_peer(packet: Packet) -> list[Term]:
    """Return the matches for a packet between two nodes."""
    if packet.is_reply and packet.is_tracked:
        return [REPLIES]
    return [_destination(packet.destination) if packet.from_host else _source(packet.source), _port(packet)]


def between_nodes(packet: Packet) -> list[Term]:
    """Return the matches for all packets from one node to another."""
    return [_source(packet.source), _destination(packet.destination)]


def _ignores_containers(stop: Stop) -> bool:
    """Return whether a policy ends a chain that chooses no ports or clients. The rules of Docker still filter."""
    if stop.hook != "FORWARD" or not stop.place or stop.place.rule:
        return False
    rules = stop.place.chain.rules
    return not any(rule.calls or rule.branches or rule.on("port", "original_port", "source", "destination") for rule in rules)


def _reply(flow: Flow, packet: Packet) -> list[Term]:
    if packet.is_tracked:
        return [REPLIES]
    # the table raw comes before connection tracking
    if flow.is_inbound or flow.kind == EGRESS:
        return [_term("-i", "iifname", packet.incoming), _port(packet)]
    return [_source(packet.source), _port(packet)]


def for_port(flow: Flow, packet: Packet, at_one_address: bool) -> list[Term]:
    """Return the matches for a published port before its DNAT."""
    clients = [_source(flow.sources)] if flow.sources else []
    return [*clients, _port(packet), _destination(flow.destination) if at_one_address else FOR_HOST]


def _inbound(flow: Flow, packet: Packet) -> list[Term]:
    if not packet.original:
        return for_port(flow, packet, at_one_address=False)
    clients = [_source(flow.sources)] if flow.sources else []
    published = _term("-m conntrack --ctstate DNAT --ctorigdstport", "ct status dnat ct original proto-dst", flow.port)
    return [*clients, _protocol(flow.protocol), published]


def _outbound(flow: Flow, packet: Packet, hook: str) -> list[Term]:
    terms = []
    if flow.incoming:
        terms.append(_source(flow.sources) if hook == "POSTROUTING" else _term("-i", "iifname", flow.incoming))
    if flow.kind != EGRESS:
        if packet.destination:
            return [*terms, _destination(flow.destination), _port(packet)]
        terms.append(_port(packet))
    return [*terms, FOR_OTHERS if hook == "PREROUTING" else _term("-o", "oifname", packet.outgoing)]


def _source(address: str) -> Term:
    return _term("-s", "ip6 saddr" if ":" in address else "ip saddr", address)


def _destination(address: str) -> Term:
    return _term("-d", "ip6 daddr" if ":" in address else "ip daddr", address)


def _protocol(name: str) -> Term:
    return _term("-p", "meta l4proto", NUMBERS.get(name, name))


def _port(packet: Packet) -> Term:
    """Return the match for the port of the server."""
    side, port = ("sport", packet.source_port) if packet.is_reply else ("dport", packet.port)
    if not port:
        return _protocol(packet.protocol)
    return _term(f"-p {packet.protocol} --{side}", f"{packet.protocol} {side}", port)
