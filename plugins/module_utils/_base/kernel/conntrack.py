# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads and deletes the connections that the kernel tracks, over netlink."""

from __future__ import annotations

import errno
import socket
import struct
from collections.abc import Callable, Collection, Iterable
from itertools import islice
from pathlib import Path
from typing import NamedTuple

from .netlink import ACKNOWLEDGE, BUFFER, ERROR, HEADER, NESTED, NETFILTER, REQUEST, _address, _attribute, _attributes, _dump, _open

GET_CONNECTION, DELETE_CONNECTION = 0x101, 0x102
SEEN_REPLY, ASSURED, SOURCE_NAT, DESTINATION_NAT = 0x2, 0x4, 0x10, 0x20
MAX_FLOWS = 20000
SYN_SENT, SYN_RECEIVED, TIME_WAIT = 1, 2, 7
OPEN_STATES = range(1, 6)
"""TCP_CONNTRACK_SYN_SENT to TCP_CONNTRACK_CLOSE_WAIT."""


def esp_received(sources: Iterable[str], destination: str) -> dict[str, float]:
    """Return the seconds since the last ESP packet from each address that sent one in the last 10 minutes.

    The kernel records each packet that its firewall accepts as a connection, for nf_conntrack_generic_timeout. Raises OSError.
    """
    lifetime = float(Path("/proc/sys/net/netfilter/nf_conntrack_generic_timeout").read_text(encoding="ascii"))
    found = {}
    with _open(NETFILTER) as netlink:
        for source in sources:
            body = bytes([socket.AF_INET, 0, 0, 0]) + _attribute(NESTED | 1, esp_flow(source, destination).key)
            netlink.send(HEADER.pack(HEADER.size + len(body), GET_CONNECTION, REQUEST, 1, 0) + body)
            received = netlink.recv(BUFFER)
            if HEADER.unpack_from(received)[1] != ERROR:
                left = _attributes(received[HEADER.size + 4 :]).get(7, b"")
                found[source] = round(lifetime - int.from_bytes(left, "big"), 1)
    return found


class Connection(NamedTuple):
    """An entry of conntrack. It is `busy` while a TCP connection can carry data, or until another flow has a reply. `key` identifies it."""

    protocol: int
    busy: bool
    key: bytes


def esp_flow(source: str, destination: str) -> Connection:
    """Return the entry that conntrack has for all ESP packets between two IPv4 addresses."""
    addresses = _attribute(1, socket.inet_aton(source)) + _attribute(2, socket.inet_aton(destination))
    protocol = _attribute(1, bytes([socket.IPPROTO_ESP]))
    return Connection(socket.IPPROTO_ESP, False, _attribute(NESTED | 1, addresses) + _attribute(NESTED | 2, protocol))


def connections(address: str) -> list[Connection]:
    """Return the tracked connections that an IPv4 address started or answers, after NAT. Raises OSError."""
    found, packed = [], socket.inet_aton(address)
    for message in _dump(NETFILTER, GET_CONNECTION, bytes([socket.AF_INET, 0, 0, 0])):
        if packed not in message:
            continue
        # linux/netfilter/nfnetlink_conntrack.h: CTA_TUPLE_ORIG, CTA_TUPLE_REPLY, CTA_STATUS and CTA_PROTOINFO
        values = _attributes(message[4:])
        directions = [_attributes(values[1]), _attributes(values[2])]
        if packed in (_attributes(way[1])[1] for way in directions):
            state = _tcp_state(values)
            busy = state in OPEN_STATES if state is not None else not int.from_bytes(values[3], "big") & SEEN_REPLY
            found.append(Connection(_attributes(directions[0][2])[1][0], busy, values[1]))
    return found


class Flow(NamedTuple):
    """An entry of conntrack to `address` and `port`. After address translation, it leads to `receiver`."""

    source: str
    source_port: int
    address: str
    port: int
    receiver: str
    seconds_left: int


def unanswered_flows(protocol: int) -> list[Flow]:
    """Return the IPv4 flows of TCP or UDP whose first packet got no answer. Raises OSError."""
    return _flows(protocol, 0, SEEN_REPLY, (None, SYN_SENT))


def finished_flows() -> list[Flow]:
    """Return the TCP connections that both sides have closed. Raises OSError."""
    return _flows(socket.IPPROTO_TCP, ASSURED, ASSURED, (TIME_WAIT,))


def half_open_flows() -> list[Flow]:
    """Return the TCP connections through DNAT whose client has not acknowledged the answer. Raises OSError."""
    return _flows(socket.IPPROTO_TCP, DESTINATION_NAT, DESTINATION_NAT | ASSURED, (SYN_RECEIVED,))


def completed_flows() -> list[Flow]:
    """Return the TCP connections through DNAT with a complete handshake. Raises OSError."""
    return _flows(socket.IPPROTO_TCP, DESTINATION_NAT | ASSURED, DESTINATION_NAT | ASSURED)


def _flows(protocol: int, status: int, mask: int, states: Collection[int | None] = ()) -> list[Flow]:
    flows = []
    for message in islice(_dump(NETFILTER, GET_CONNECTION, bytes([socket.AF_INET, 0, 0, 0]) + _with_status(status, mask)), MAX_FLOWS):
        values = _attributes(message[4:])
        if int.from_bytes(values[3], "big") & mask != status or (states and _tcp_state(values) not in states):
            continue
        original = _attributes(values[1])
        addresses = _attributes(original[1])
        ports = _attributes(original[2])
        if ports[1][0] == protocol:
            flow = Flow(
                source=_address(addresses[1]),
                source_port=int.from_bytes(ports[2], "big"),
                address=_address(addresses[2]),
                port=int.from_bytes(ports[3], "big"),
                receiver=_address(_attributes(_attributes(values[2])[1])[1]),
                seconds_left=int.from_bytes(values.get(7, b""), "big"),
            )
            flows.append(flow)
    return flows


def untranslated_udp(addresses: Collection[str], ports: Collection[int]) -> list[Connection]:
    """Return the UDP flows to these IPv4 addresses and ports that no rule has redirected. Raises OSError."""
    found = []
    for message in _dump(NETFILTER, GET_CONNECTION, bytes([socket.AF_INET, 0, 0, 0])):
        values = _attributes(message[4:])
        original = _attributes(values[1])
        transport = _attributes(original[2])
        if transport[1][0] != socket.IPPROTO_UDP or int.from_bytes(transport[3], "big") not in ports:
            continue
        destination = _attributes(original[1])[2]
        receiver = _attributes(_attributes(values[2])[1])[1]
        if destination == receiver and _address(destination) in addresses:
            found.append(Connection(socket.IPPROTO_UDP, False, values[1]))
    return found


def unanswered_from(is_source: Callable[[str], object]) -> list[Connection]:
    """Return the IPv4 flows from certain addresses that have no reply, and whose source no rule has translated. Raises OSError."""
    found = []
    for message in _dump(NETFILTER, GET_CONNECTION, bytes([socket.AF_INET, 0, 0, 0]) + _with_status(0, SEEN_REPLY | SOURCE_NAT)):
        values = _attributes(message[4:])
        original = _attributes(values[1])
        if not int.from_bytes(values[3], "big") & (SEEN_REPLY | SOURCE_NAT) and is_source(_address(_attributes(original[1])[1])):
            found.append(Connection(_attributes(original[2])[1][0], True, values[1]))
    return found


def _with_status(status: int, mask: int) -> bytes:
    """Return CTA_STATUS and CTA_STATUS_MASK. Kernels before 5.15 ignore them, and list all entries."""
    return _attribute(3, status.to_bytes(4, "big")) + _attribute(26, mask.to_bytes(4, "big"))


def _tcp_state(entry: dict[int, bytes]) -> int | None:
    state = _attributes(_attributes(entry.get(4, b"")).get(1, b"")).get(1)
    return state[0] if state else None


def forget(entries: Iterable[Connection]) -> None:
    """Delete entries of conntrack, so that the next packet of each flow passes the table nat again. Raises OSError."""
    with _open(NETFILTER) as netlink:
        for entry in entries:
            body = bytes([socket.AF_INET, 0, 0, 0]) + _attribute(NESTED | 1, entry.key)
            netlink.send(HEADER.pack(HEADER.size + len(body), DELETE_CONNECTION, REQUEST | ACKNOWLEDGE, 1, 0) + body)
            code = -struct.unpack_from("=i", netlink.recv(BUFFER), HEADER.size)[0]
            if code not in (0, errno.ENOENT):
                raise OSError(code, "the kernel refused to delete a tracked connection")
