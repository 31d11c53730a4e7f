# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Exchanges test packets with all other hosts."""

from __future__ import annotations

import errno
import os
import select
import socket
import struct
import time
from collections.abc import Iterator, Mapping
from contextlib import suppress
from typing import Any, Callable

from ..._base.core.context import DiagnosisContext
from ..._base.kernel import conntrack
from ..._base.kernel.host_network import IP_MTU
from ..._base.system.host import Host
from ..._cluster.membership.ports import GOSSIP_PORT, MANAGEMENT_PORT
from ..._networks.connectivity.packets import UNUSED_SPI
from ..._networks.connectivity.send_requests import IP_MTU_DISCOVER, IP_PMTUDISC_PROBE
from .peers import DENIED, ESP, GOSSIP_UDP, expected, read_peers
from .read_arrivals import BUFFER_FOR_A_HOST, LENGTH, SO_RCVBUFFORCE, UNUSED_VNI, Arrival, open_capture, open_esp, parse

ROUND_SECONDS = 0.5
SHORT_ROUND_SECONDS = 0.05
"""If all packets have arrived, each host captures already, and the last rounds only repeat what a link can have lost."""
LAST_ROUNDS, ROUNDS_WITH_LOSS = 2, 8
"""The rounds after the first packet of the last host: if the packets for all ports have arrived, and otherwise."""
HEADERS = 28
"""IPv4 and UDP."""
VXLAN = struct.pack("!BxxxI", 0x08, UNUSED_VNI)
SMALL_PACKET = VXLAN + bytes(16)
ESP_HEADER = struct.pack("!II", UNUSED_SPI, 1)


def exchange_with_firewall(params: Mapping[str, Any]) -> dict[str, Any]:
    """Run `exchange_packets`. With `_firewall`, `accepted` has the addresses whose ESP packets passed the firewall of this host."""
    if not DiagnosisContext.of(params).firewall:
        return exchange_packets(params)
    accepted = set()
    with open_esp() as receiver:
        with suppress(PermissionError):
            receiver.setsockopt(socket.SOL_SOCKET, SO_RCVBUFFORCE, 2 * BUFFER_FOR_A_HOST * len(params["peers"]))
        found = exchange_packets(params)
        while select.select([receiver], [], [], 0)[0]:
            accepted.add(receiver.recvfrom(LENGTH)[1][0])
    if DiagnosisContext.of(params).untested:
        from .send_connections import drops_esp

        found["_drops_esp"] = drops_esp(params, Host())
    return {**found, "accepted": sorted(accepted)}


def exchange_packets(params: Mapping[str, Any]) -> dict[str, Any]:
    """Send to all hosts, and capture their packets, for at most `seconds`. Raises SwarmError without root.

    The hosts start at different times. Each one captures before it sends, so its first test packet shows that it gets the next round.
    `sent` has the error of each port ("" for none) and the MTU and source of the route, by the name of the peer. `arrived` has the
    size of the largest packet for each port, by the source address. `began` and `ended` are times of the clock of this host.
    """
    peers, port = read_peers(params["peers"]), int(params["data_path_port"])
    own = next(peer for peer in peers if peer.name == params["own"])
    others = [peer for peer in peers if peer is not own]
    encrypted = params["encrypted"]
    member_ports = DiagnosisContext.of(params).members
    outgoing = []
    senders = {}
    for peer in others:
        for name, (source, destination) in expected(own, peer, port, encrypted, member_ports).items():
            outgoing.append((peer.name, name, source, destination))
        for name, (source, _destination) in expected(peer, own, port, encrypted, member_ports).items():
            senders[source, name] = peer
    missing = set(senders)
    silent_peers = set(senders.values())
    sent: dict[str, dict[str, Any]] = {peer.name: {} for peer in others}
    arrived: dict[str, dict[str, int]] = {}
    rounds_since_all_answered = 0
    began = time.time()
    deadline = time.monotonic() + float(params["seconds"])
    awaits_large = {(source, name) for source, name in missing if name == f"{port}/udp"}

    def is_complete() -> bool:
        return not (missing or silent_peers or awaits_large)

    with open_capture({source for source, _name in missing}, sorted({MANAGEMENT_PORT, GOSSIP_PORT, port})) as capture:
        while outgoing and time.monotonic() < deadline:
            max_rounds = ROUNDS_WITH_LOSS if missing else LAST_ROUNDS
            if rounds_since_all_answered >= max_rounds:
                break
            if not silent_peers:
                rounds_since_all_answered += 1
            _send_round(outgoing, sent)
            for source, name, size, payload in _captured(capture, is_complete):
                sizes = arrived.setdefault(source, {})
                sizes[name] = max(size, sizes.get(name, 0))
                missing.discard((source, name))
                if size > HEADERS + len(SMALL_PACKET):
                    awaits_large.discard((source, name))
                sender = senders.get((source, name))
                # The Engine of a member keeps calling the address of a node that has failed, and a new host can have this address.
                if sender and (not sender.member or payload.startswith((VXLAN, ESP_HEADER))):
                    silent_peers.discard(sender)
    return {"sent": sent, "arrived": arrived, "members": member_ports, "began": began, "ended": time.time()}


def _send_round(outgoing: list[tuple[str, str, str, str]], sent: dict[str, dict[str, Any]]) -> None:
    """Send the test packets to each port of each host, and record the results in `sent`."""
    for host, name, source, destination in outgoing:
        if name == ESP:
            sent[host].update(_send_esp(source, destination))
        else:
            sent[host].update(_send(name, source, destination))


def _captured(capture: socket.socket, is_complete: Callable[[], bool]) -> Iterator[Arrival]:
    """Yield the packets of one round."""
    began = time.monotonic()

    def seconds_left() -> float:
        return began + (SHORT_ROUND_SECONDS if is_complete() else ROUND_SECONDS) - time.monotonic()

    while (left := seconds_left()) > 0 and select.select([capture], [], [], left)[0]:
        found = parse(capture.recv(LENGTH))
        if found is not None:
            yield found


def _send_esp(source: str, address: str) -> dict[str, Any]:
    """Send ESP, and leave no new entry in conntrack. For ten minutes, a firewall would accept all ESP of the other host as replies."""
    try:
        tracked = bool(conntrack.esp_received([address], source))
    except OSError:
        # without conntrack, there is no entry
        return _send(ESP, source, address)
    sent = _send(ESP, source, address)
    if not tracked:
        with suppress(OSError):
            conntrack.forget([conntrack.esp_flow(source, address)])
    return sent


def _send(port: str, source: str, address: str) -> dict[str, Any]:
    """Send a small packet, and over the data path before it one that is as large as the interface allows. Waits for no answer."""
    found: dict[str, Any] = {port: ""}
    number, _slash, protocol = port.partition("/")
    kind = {"tcp": socket.SOCK_STREAM, "udp": socket.SOCK_DGRAM}.get(protocol, socket.SOCK_RAW)
    try:
        with socket.socket(socket.AF_INET, kind | socket.SOCK_NONBLOCK, socket.IPPROTO_ESP if port == ESP else 0) as sender:
            # The routes choose the source address of VXLAN. The check AddressAssigned reports an address that the host does not have.
            if protocol != "udp" or port == GOSSIP_UDP:
                with suppress(OSError):
                    sender.bind((source, 0))
            sender.connect((address, 0 if port == ESP else int(number)))
            if port == ESP:
                sender.send(ESP_HEADER + os.urandom(32))
            elif protocol == "udp":
                sender.setsockopt(socket.IPPROTO_IP, IP_MTU_DISCOVER, IP_PMTUDISC_PROBE)
                if port != GOSSIP_UDP:
                    found["source"] = sender.getsockname()[0]
                    found["mtu"] = sender.getsockopt(socket.IPPROTO_IP, IP_MTU)
                    sender.send(VXLAN + bytes(found["mtu"] - HEADERS - len(VXLAN)))
                sender.send(SMALL_PACKET)
    except (BlockingIOError, ConnectionRefusedError):
        # the first packet of TCP was sent, or the other host has answered that no program listens
        return found
    except OSError as error:
        found[port] = DENIED if error.errno == errno.EPERM else os.strerror(error.errno or 0)
    return found
