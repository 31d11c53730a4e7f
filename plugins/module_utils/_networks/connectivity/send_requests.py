# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The requests of the probes without a connection: a ping, a UDP datagram, and a DNS query."""

from __future__ import annotations

import errno
import os
import socket
import struct
from collections.abc import Mapping
from contextlib import suppress

from ..._base.kernel.namespaces import Namespace
from . import dns
from .results import PingAnswer
from .send_loop import Exchange
from .send_tcp import DEADLINE, limit_hops

RESEND_SECONDS = 1.0
# linux/in.h: the socket module has them only since Python 3.14
IP_MTU_DISCOVER = 10
IP_PMTUDISC_PROBE = 3
ICMP_ECHO = 8
ICMP_ECHO_REPLY = 0
IPV4_HEADER = 20
PORT_UNREACHABLE = bytes((3, 3))
ICMP_HEADER = struct.Struct("!BBHHH")
SMALL_PAYLOAD = 56


class Ping(Exchange):
    """An ICMP echo request, sent each second until there is a reply or the time is up.

    With `mtus` (by the addresses in the namespace), the packet has the size of the MTU of its interface, and cannot be fragmented. So a
    reply shows that packets of this size arrive.
    """

    def __init__(self, namespace: Namespace, address: str, seconds: float, mtus: Mapping[str, int] | None = None, hops: int = 0) -> None:
        super().__init__()
        self._hops = hops
        self.answer = PingAnswer(answered=False, detail=DEADLINE)
        self._namespace = namespace
        self._address = address
        self._seconds = seconds
        self._mtus = mtus
        self._until = 0.0
        self._size = SMALL_PAYLOAD
        self._identifier = int.from_bytes(os.urandom(2), "big")
        self._sequence = 0

    def start(self, now: float) -> None:
        self.socket = self._namespace.socket(socket.AF_INET, socket.SOCK_RAW, socket.IPPROTO_ICMP)
        limit_hops(self.socket, self._hops)
        self._until = now + self._seconds
        self.socket.connect((self._address, 0))
        if self._mtus is not None:
            self.socket.setsockopt(socket.IPPROTO_IP, IP_MTU_DISCOVER, IP_PMTUDISC_PROBE)
            own = self.socket.getsockname()[0]
            if own not in self._mtus:
                raise OSError(errno.EADDRNOTAVAIL, os.strerror(errno.EADDRNOTAVAIL))
            self._size = self._mtus[own] - IPV4_HEADER - ICMP_HEADER.size
        self._send(now)

    def _send(self, now: float) -> None:
        if self.socket is None:
            return
        self._sequence += 1
        with suppress(ConnectionRefusedError):
            self.socket.send(echo_request(self._identifier, self._sequence, self._size))
        self.timeout_at = min(now + RESEND_SECONDS, self._until)

    def on_event(self, now: float) -> None:
        if self.socket is None:
            return
        try:
            packet = self.socket.recv(65535)
        except OSError as error:
            # a raw socket also gets the errors of other sockets that send to the same address
            if error.errno == errno.ECONNREFUSED or (error.errno == errno.EMSGSIZE and self._mtus is None):
                return
            raise
        # with Docker's firewall backend nftables, a task rejects each ping to its address on the ingress network
        if is_reply(packet, self._identifier, self._size) or is_rejection(packet, self._identifier):
            self._end(answered=True)

    def on_timeout(self, now: float) -> None:
        if now >= self._until:
            self._end(answered=False)
        else:
            self._send(now)

    def on_error(self, error: OSError) -> None:
        self._end(answered=False, detail=os.strerror(error.errno or 0))

    def on_deadline(self) -> None:
        self._end(answered=False, detail=DEADLINE)

    def _end(self, answered: bool, detail: str = "") -> None:
        self.answer = PingAnswer(answered, self._size + IPV4_HEADER + ICMP_HEADER.size, detail)
        self.done = True


class Datagram(Exchange):
    """An empty UDP datagram, sent each second, since hosts limit their ICMP errors. `answered` is false after such an error.

    Without an answer it stays None: an open port is as silent as a firewall that drops the packet.
    """

    def __init__(self, namespace: Namespace, address: str, port: int, seconds: float) -> None:
        super().__init__()
        self.answered: bool | None = None
        self.detail = "no ICMP error, so the port is open, or a firewall drops the packet"
        self._namespace = namespace
        self._target = (address, port)
        self._seconds = seconds
        self._until = 0.0

    def start(self, now: float) -> None:
        self.socket = self._namespace.socket(socket.AF_INET6 if ":" in self._target[0] else socket.AF_INET, socket.SOCK_DGRAM)
        self.socket.connect(self._target)
        self._until = now + self._seconds
        self.on_timeout(now)

    def on_event(self, now: float) -> None:
        if self.socket is not None:
            self.socket.recv(1)
            self.answered = True
            self.detail = "reply"
            self.done = True

    def on_timeout(self, now: float) -> None:
        self.done = now >= self._until
        if self.socket is not None and not self.done:
            self.socket.send(b"")
            self.timeout_at = min(now + RESEND_SECONDS, self._until)

    def on_error(self, error: OSError) -> None:
        self.answered, self.detail = False, os.strerror(error.errno or 0)

    def on_deadline(self) -> None:
        self.detail = DEADLINE


class DnsQuery(Exchange):
    """A query to the embedded DNS server of a container, sent each second until there is a response or the time is up."""

    def __init__(self, namespace: Namespace, name: str, seconds: float, signatures: int = 0) -> None:
        super().__init__()
        self.responded = False
        self._signatures = signatures
        self.response = dns.Response(frozenset(), DEADLINE)
        self._namespace = namespace
        self._name = name
        self._seconds = seconds
        self._until = 0.0
        self._identifier = int.from_bytes(os.urandom(2), "big")

    def start(self, now: float) -> None:
        self.socket = self._namespace.socket(socket.AF_INET, socket.SOCK_DGRAM)
        self.socket.connect(dns.EMBEDDED_DNS)
        self._until = now + self._seconds
        self._send(now)

    def _send(self, now: float) -> None:
        if self.socket is None:
            return
        self.socket.send(dns.query(self._identifier, self._name, self._signatures))
        self.timeout_at = min(now + RESEND_SECONDS, self._until)

    def on_event(self, now: float) -> None:
        if self.socket is None:
            return
        found = dns.parse_response(self._identifier, self.socket.recv(65535))
        if found is not None:
            self.responded = True
            self._end(found)

    def on_timeout(self, now: float) -> None:
        if now >= self._until:
            self._end(dns.Response(frozenset(), f"no response within {self._seconds:g} s"))
        else:
            self._send(now)

    def on_error(self, error: OSError) -> None:
        self._end(dns.Response(frozenset(), os.strerror(error.errno or 0)))

    def on_deadline(self) -> None:
        self._end(dns.Response(frozenset(), DEADLINE))

    def _end(self, found: dns.Response) -> None:
        self.response = found
        self.done = True


def echo_request(identifier: int, sequence: int, size: int) -> bytes:
    """Return an ICMP echo request with a payload of `size` bytes (RFC 792)."""
    payload = bytes(size)
    header = ICMP_HEADER.pack(ICMP_ECHO, 0, 0, identifier, sequence)
    return ICMP_HEADER.pack(ICMP_ECHO, 0, checksum(header + payload), identifier, sequence) + payload


def is_reply(packet: bytes, identifier: int, size: int) -> bool:
    """Return whether an IPv4 packet from a raw socket is the complete reply to this request."""
    header = (packet[0] & 0x0F) * 4 if packet else 0
    if len(packet) < header + ICMP_HEADER.size:
        return False
    kind, _code, _sum, found, _sequence = ICMP_HEADER.unpack(packet[header : header + ICMP_HEADER.size])
    return bool(kind == ICMP_ECHO_REPLY and found == identifier and len(packet) == header + ICMP_HEADER.size + size)


def is_rejection(packet: bytes, identifier: int) -> bool:
    """Return whether an IPv4 packet from a raw socket says that the destination has received this request, and rejects it."""
    header = (packet[0] & 0x0F) * 4 if packet else 0
    quoted = packet[header + ICMP_HEADER.size :]
    request = quoted[(quoted[0] & 0x0F) * 4 :] if quoted else b""
    if packet[header : header + 2] != PORT_UNREACHABLE or len(request) < ICMP_HEADER.size:
        return False
    kind, _code, _sum, found, _sequence = ICMP_HEADER.unpack(request[: ICMP_HEADER.size])
    return bool(kind == ICMP_ECHO and found == identifier)


def checksum(message: bytes) -> int:
    """Return the Internet checksum (RFC 1071)."""
    padded = message + b"\0" * (len(message) % 2)
    total: int = sum(struct.unpack(f"!{len(padded) // 2}H", padded))
    while total >> 16:
        total = (total & 0xFFFF) + (total >> 16)
    return ~total & 0xFFFF
