# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads the firewall of the host, and asks it what happens to the packets of a swarm."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Any

from ..._base.core.commands import Command
from ..._base.core.errors import CommandFailed
from ..._base.system.host import Host
from ..._cluster.membership.ports import IPSEC_MARK
from ..._firewall.encryption.encryption_order import Tunnel, better_position, sent_packets, worst_marking
from ..._firewall.encryption.packet_path import FORWARDED, INCOMING, OUTGOING, Packet, Ruleset, Verdict, inside, parse
from ..._firewall.rules.user_chain import user_rules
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
        yield "7946/udp", Packet("udp", 7946)
        yield "2377/tcp", Packet("tcp", 2377)
        yield "esp", Packet("esp", sent_by_program=False)
        yield f"{self.data_path_port}/udp after decryption", Packet("udp", self.data_path_port, sent_by_program=False, ipsec=True)


def read_firewall(host: Host, swarm: Swarm, uses_iptables: bool, chains: Sequence[Mapping[str, Any]] = ()) -> Shown:
    """Return what the rules of the host do with the packets of the swarm. If Docker `uses_iptables`, also what its own rules do.

    `chains` are those of nftables in the kernel. `unread` has the reason for each kind of rules that is missing in the result.
    """
    unread: dict[str, str] = {}
    rulesets: dict[str, Ruleset] = {}
    if uses_iptables:
        rulesets.update(_iptables(host, unread))
    elif host.has("iptables-save"):
        unread[IPTABLES] = "Docker uses nftables"
    else:
        unread[IPTABLES] = "the program iptables-save is missing"
    rulesets.update(read_nftables(host, chains, unread))
    if ":" in swarm.address:
        unread["firewall rules for IPv6"] = "only those for IPv4 are checked"
    denied = [*_denied(rulesets, swarm)] if rulesets else []
    if not uses_iptables or "iptables" not in rulesets:
        return {"denied": denied, "unread": unread}
    return {
        "denied": denied,
        "unread": unread,
        # the Engine of a worker does not show the protocols
        "published": {
            f"{port}/{protocol}": _published(rulesets, swarm, port, protocol)
            for port in sorted(swarm.published)
            for protocol in ("tcp", "udp")
        },
        "user_rules": user_rules(rulesets["iptables"].saved),
        "egress": _egress(rulesets, swarm),
        "encryption": {str(vni): _encryption(rulesets, swarm, vni) for vni in sorted(swarm.encrypted)},
    }


def _iptables(host: Host, unread: dict[str, str]) -> dict[str, Ruleset]:
    """Return the rules of iptables, and those of its other backend if that has any. Packets must pass both."""
    try:
        saved = host.output(Command(("iptables-save",)))
        sets = host.output(Command(("ipset", "save"))) if "--match-set" in saved and host.has("ipset") else ""
    except CommandFailed as error:
        unread[IPTABLES] = str(error)
        return {}
    if "--match-set" in saved and not host.has("ipset"):
        unread["sets of iptables"] = "the program ipset is missing"
    found = {"iptables": parse(saved, sets)}
    nftables = "(nf_tables)" in saved.partition("\n")[0]
    other = BACKENDS[nftables]
    if (nftables and not _has_legacy_tables()) or (not nftables and not host.has(other)):
        return found
    try:
        text = host.output(Command((other,)))
    except CommandFailed as error:
        # iptables-nft-save also fails if the kernel does not support nftables
        if nftables:
            unread["rules of iptables-legacy"] = str(error)
        return found
    return {**found, other.replace("-save", ""): parse(text, sets)} if "\n-A " in text or " DROP " in text else found


def _has_legacy_tables() -> bool:
    try:
        return bool(LEGACY_TABLES.read_text(encoding="ascii").strip())
    except OSError:
        return False


def _follow(rulesets: Mapping[str, Ruleset], packet: Packet, hooks: Sequence[str]) -> tuple[Verdict, str]:
    """Return the first verdict that denies a packet with its rule, otherwise the one of the rules that dockerd uses."""
    verdicts = {name: ruleset.follow(packet, hooks) for name, ruleset in rulesets.items()}
    for name, verdict in verdicts.items():
        if verdict.denied or verdict.partial or verdict.uncertain:
            return verdict, f"{name}: {verdict.rule if verdict.denied else verdict.partial or verdict.uncertain}"
    return next(iter(verdicts.values())), ""


def _denied(rulesets: Mapping[str, Ruleset], swarm: Swarm) -> Iterator[Shown]:
    """Yield the ports between the nodes that the rules close, each with the peers and the rule."""
    found: dict[tuple[str, str, str, bool, bool], list[str]] = {}
    # the rules for IPv6 are in ip6tables
    ipv4_peers = [peer for peer in swarm.peers if ":" not in peer]
    for peer in ipv4_peers:
        for port, packet in swarm.ports():
            for direction, way_packet, hooks in _ways(swarm, port, packet, peer):
                if (direction == "out" and way_packet.ipsec) or (direction == "in" and port == "2377/tcp" and not swarm.manager):
                    continue
                verdict, rule = _follow(rulesets, way_packet, hooks)
                redirected = "" if way_packet.established else _translate(rulesets, way_packet, hooks[0]).rule
                if redirected:
                    verdict, rule = Verdict("DROP"), redirected
                if rule:
                    uncertain = bool(not verdict.denied and not verdict.partial)
                    found.setdefault((port, direction, rule, not verdict.denied, uncertain), []).append(peer)
    for (port, direction, rule, partial, uncertain), peers in found.items():
        yield {"port": port, "direction": direction, "rule": rule, "partial": partial, "uncertain": uncertain, "peers": peers}


def _ways(swarm: Swarm, port: str, packet: Packet, peer: str) -> Iterator[tuple[str, Packet, Sequence[str]]]:
    """Yield the packets between this host and a peer, and the replies of TCP, each with its chains.

    The direction is that of the first packet.
    """
    own, interface = swarm.gossip if port.startswith(("7946/", "2377/")) else (swarm.address, swarm.interface)
    yield "in", _between(packet, peer, own, incoming=interface), INCOMING
    yield "out", _between(packet, own, peer, outgoing=interface, from_host=True, to_host=False), OUTGOING
    if packet.protocol == "tcp":
        reply = replace(packet, port=0, source_port=packet.port, established=True)
        yield "in", _between(reply, own, peer, outgoing=interface, from_host=True, to_host=False), OUTGOING
        yield "out", _between(reply, peer, own, incoming=interface), INCOMING


def _translate(rulesets: Mapping[str, Ruleset], packet: Packet, hook: str) -> Verdict:
    """Return the first rule that changes an address of a packet."""
    found = [(name, ruleset.translate(packet, hook)) for name, ruleset in rulesets.items()]
    named = [replace(verdict, rule=f"{name}: {verdict.rule}") for name, verdict in found if verdict.target]
    return min(named, key=lambda verdict: verdict.priority, default=Verdict(""))


def _between(packet: Packet, source: str, destination: str, **places: Any) -> Packet:
    return Packet(**{**vars(packet), "source": source, "destination": destination, **places})


def _published(rulesets: Mapping[str, Ruleset], swarm: Swarm, port: int, protocol: str) -> Shown:
    """Return where a rule forwards a published port ("" if none does), and the rule that denies it on the way. REDIRECT gives ":PORT".

    `exempt` is a rule that keeps the packets from the one that would forward them. `limit` is one that denies the `clients` only.
    """
    packet = Packet(protocol, port, destination=swarm.address, incoming=swarm.interface)
    found = _translate(rulesets, packet, "PREROUTING")
    address, _colon, target = found.to.partition(":")
    if not found.target:
        return {"to": "", "rule": "", "denied": "", "exempt": _exemption(rulesets, packet, "PREROUTING")}
    if found.target != "DNAT" or not address or "-" in found.to:
        return {"to": f":{target or found.to}", "rule": found.rule, "denied": ""}
    bridge = next((name for subnet, name in swarm.bridges.items() if inside(address, subnet)), GWBRIDGE)
    sent = replace(packet, destination=address, port=int(target or port), outgoing=bridge, to_host=False, original=(swarm.address, port))
    verdict, rule = _follow(rulesets, sent, FORWARDED)
    clients = (_follow(rulesets, replace(sent, source=client), FORWARDED) for client in swarm.clients if protocol == "tcp")
    limit = next((text for verdict, text in clients if verdict.denied), "")
    return {"to": f"{address}:{sent.port}", "rule": found.rule, "denied": rule if verdict.denied else "", "limit": limit}


def _exemption(rulesets: Mapping[str, Ruleset], packet: Packet, hook: str) -> str:
    found = ((name, ruleset.exemption(packet, hook)) for name, ruleset in rulesets.items())
    return next((f"{name}: {rule}" for name, rule in found if rule), "")


def _egress(rulesets: Mapping[str, Ruleset], swarm: Swarm) -> Shown:
    """Return whether containers reach other networks through docker_gwbridge: its addresses are translated, and no rule denies it."""
    if not swarm.gateway:
        return {}
    packet = Packet("tcp", 443, swarm.gateway, SOMEWHERE, GWBRIDGE, swarm.interface, to_host=False)
    verdict, rule = _follow(rulesets, packet, FORWARDED)
    translated = bool(_translate(rulesets, packet, "POSTROUTING").target)
    exempt = "" if translated else _exemption(rulesets, packet, "POSTROUTING")
    return {"translated": translated, "denied": rule if verdict.denied else "", "exempt": exempt}


def _encryption(rulesets: Mapping[str, Ruleset], swarm: Swarm, vni: int) -> Shown:
    """Return whether the rules mark the packets of an encrypted network for IPsec, and drop those that arrive unencrypted.

    `overruled` is the rule that gives them another mark. `number` is the position for a marking rule: 0 is the end, and None is nowhere.
    """
    peers = swarm.peers or [SOMEWHERE]
    tunnels = [Tunnel(swarm.address, peer, swarm.interface) for peer in peers]
    tables = [_mangle(ruleset) for name, ruleset in rulesets.items() if name.startswith("iptables")]
    packets = sent_packets(tables[0], tunnels, swarm.data_path_port, vni)
    markings = [worst_marking(chains, packets) for chains in tables]
    marked = any(marking.mark == IPSEC_MARK for marking in markings)
    packet = Packet("udp", swarm.data_path_port, vni=vni, sent_by_program=False)
    received = _between(packet, peers[0], swarm.address, incoming=swarm.interface)
    found: Shown = {"marked": marked, "guarded": any(ruleset.follow(received, INCOMING).denied for ruleset in rulesets.values())}
    if marked:
        return found
    position = better_position(tables[0], packets)
    if position is None:
        found["number"] = None
    elif position < len(tables[0].get("OUTPUT", ())):
        found["number"] = position + 1
    return {"overruled": next((marking.cause for marking in markings if marking.mark), ""), "number": 0, **found}


def _mangle(ruleset: Ruleset) -> dict[str, list[str]]:
    return {chain: [rule.text for rule in rules] for chain, rules in ruleset.rules.get("mangle", {}).items()}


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
