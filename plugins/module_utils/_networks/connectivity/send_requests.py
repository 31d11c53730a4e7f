# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The requests of the probes: a TCP connection, a ping, a UDP datagram, and a DNS query."""

from __future__ import annotations

import errno
import os
import selectors
import socket
import struct
from collections.abc import Mapping
from contextlib import suppress

from ..._base.kernel.namespaces import Namespace
from . import dns
from .results import ANSWERED, CONNECTED, NO_ANSWER, REFUSED, RESET, TIMED_OUT, ConnectAnswer, PingAnswer
from .send_loop import Request

EMBEDDED_DNS = ("127.0.0.11", 53)
RESEND_SECONDS, IDLE_SECONDS = 1.0, 0.5
DEADLINE = "not finished before the deadline"
# linux/in.h: the socket module has them only since Python 3.14
IP_MTU_DISCOVER = 10
IP_PMTUDISC_PROBE = 3
IP_RECVERR = 11
ICMP_ECHO = 8
ICMP_ECHO_REPLY = 0
IPV4_HEADER = 20
ICMP_HEADER = struct.Struct("!BBHHH")
SMALL_PAYLOAD = 56
CONTAINED_PORTS = range(61000, 61256)
"""The source ports of connections that must fail. They are above those that Linux assigns by default,
so the doctor can tell them in conntrack from the connections of the container's own programs."""


def _limit_hops(opened: socket.socket, hops: int) -> None:
    """Set the TTL, unless `hops` is 0. The error "time exceeded" then ends the request at once, as "No route to host"."""
    if hops:
        opened.setsockopt(socket.IPPROTO_IP, socket.IP_TTL, hops)
        opened.setsockopt(socket.IPPROTO_IP, IP_RECVERR, 1)


def _bind_contained_port(opened: socket.socket) -> None:
    for port in CONTAINED_PORTS:
        with suppress(OSError):
            opened.bind(("", port))
            return


class TcpConnection(Request):
    """A connection to an address and port.

    On a published port, the handshake does not show that the service works: dockerd itself listens on the port and never accepts the
    connections (moby, libnetwork/service_linux.go, plumbProxy). So with `answer_seconds`, the client closes its side of the connection and
    waits for an answer: data, or the end of the connection. Only a program that has accepted the connection can send these.

    Before that, the connection is idle for a moment. Some programs reset one that the client closes, but no working one resets an idle one.
    """

    def __init__(
        self,
        namespace: Namespace,
        address: str,
        port: int,
        connect_seconds: float,
        answer_seconds: float = 0.0,
        hops: int = 0,
        idle_seconds: float = IDLE_SECONDS,
    ) -> None:
        super().__init__()
        self._hops = hops
        self.answer = ConnectAnswer(TIMED_OUT, detail=DEADLINE)
        self._namespace = namespace
        self._target = (address, port)
        self._connect_seconds = connect_seconds
        self._answer_seconds = answer_seconds
        self._idle_seconds = idle_seconds
        self._local: tuple[str, int] = ("", 0)
        self._connected = self._idle = False

    def start(self, now: float) -> None:
        family = socket.AF_INET6 if ":" in self._target[0] else socket.AF_INET
        self.socket = self._namespace.socket(family, socket.SOCK_STREAM)
        _limit_hops(self.socket, self._hops)
        if self._hops:
            _bind_contained_port(self.socket)
        self.event = selectors.EVENT_WRITE
        self.timeout_at = now + self._connect_seconds
        code = self.socket.connect_ex(self._target)
        if code not in (0, errno.EINPROGRESS):
            raise OSError(code, os.strerror(code))
        self._local = self.socket.getsockname()[:2]

    def on_event(self, now: float) -> None:
        if self.socket is None:
            return
        if self._connected:
            self.socket.recv(64)
            self._end(ANSWERED)
            return
        code = self.socket.getsockopt(socket.SOL_SOCKET, socket.SO_ERROR)
        if code:
            raise OSError(code, os.strerror(code))
        self._connected = True
        if not self._answer_seconds:
            self._end(CONNECTED)
            return
        self._idle = True
        self.event = selectors.EVENT_READ
        self.timeout_at = now + min(self._idle_seconds, self._answer_seconds)

    def on_timeout(self, now: float) -> None:
        if self._idle and self.socket is not None:
            self.socket.shutdown(socket.SHUT_WR)
            self._idle = False
            self.timeout_at = now + self._answer_seconds
        else:
            self._end(NO_ANSWER if self._connected else TIMED_OUT)

    def on_error(self, error: OSError) -> None:
        if self._connected:
            self._end(RESET if self._idle else ANSWERED)
        else:
            refused = error.errno in (errno.ECONNREFUSED, errno.ECONNRESET)
            self._end(REFUSED, "" if refused else os.strerror(error.errno or 0))

    def on_deadline(self) -> None:
        self._end(TIMED_OUT, DEADLINE)

    def _end(self, outcome: str, detail: str = "") -> None:
        self.answer = ConnectAnswer(outcome, self._local, detail)
        self.done = True


class Ping(Request):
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
        _limit_hops(self.socket, self._hops)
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
        self.socket.send(echo_request(self._identifier, self._sequence, self._size))
        self.timeout_at = min(now + RESEND_SECONDS, self._until)

    def on_event(self, now: float) -> None:
        if self.socket is None:
            return
        try:
            packet = self.socket.recv(65535)
        except OSError as error:
            # a raw socket also gets the errors of other sockets that send to the same address
            if error.errno == errno.EMSGSIZE and self._mtus is None:
                return
            raise
        if is_reply(packet, self._identifier, self._size):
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


class Datagram(Request):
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


class DnsQuery(Request):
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
        self.socket.connect(EMBEDDED_DNS)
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


def checksum(message: bytes) -> int:
    """Return the Internet checksum (RFC 1071)."""
    padded = message + b"\0" * (len(message) % 2)
    total: int = sum(struct.unpack(f"!{len(padded) // 2}H", padded))
    while total >> 16:
        total = (total & 0xFFFF) + (total >> 16)
    return ~total & 0xFFFF
