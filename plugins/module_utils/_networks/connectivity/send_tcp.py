# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The TCP connection of a probe, and the test of many published ports at once. A deploy needs no other kind of request."""

from __future__ import annotations

import errno
import math
import os
import selectors
import socket
import time
from collections.abc import Sequence
from contextlib import closing, suppress

from ..._base.kernel.namespaces import Namespace
from .results import ANSWERED, CONNECTED, NO_ANSWER, REFUSED, RESET, TIMED_OUT, ConnectAnswer
from .send_loop import Exchange, Listener, RequestLoop

IDLE_SECONDS = 0.5
DEADLINE = "not finished before the deadline"
# linux/in.h
IP_RECVERR = 11
CONTAINED_PORTS = range(61000, 61256)
"""The source ports of connections that must fail. They are above those that Linux assigns by default,
so the doctor can tell them in conntrack from the connections of the container's own programs."""
PORT_SECONDS = 3.0
PORT_IDLE_SECONDS = 0.1
"""Shorter than that of `doctor`, since each deploy waits for it twice."""
AT_ONCE = 256


def limit_hops(opened: socket.socket, hops: int) -> None:
    """Set the TTL, unless `hops` is 0. The error "time exceeded" then ends the request at once, as "No route to host"."""
    if hops:
        opened.setsockopt(socket.IPPROTO_IP, socket.IP_TTL, hops)
        opened.setsockopt(socket.IPPROTO_IP, IP_RECVERR, 1)


def _bind_contained_port(opened: socket.socket) -> None:
    for port in CONTAINED_PORTS:
        with suppress(OSError):
            opened.bind(("", port))
            return


class TcpConnection(Exchange):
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
        limit_hops(self.socket, self._hops)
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


def ask_ports(targets: Sequence[tuple[str, int]], seconds: float = PORT_SECONDS) -> list[ConnectAnswer]:
    """Connect to each address and port from this host. Only the outcome ANSWERED comes from a task.

    `TcpConnection` distinguishes a task from the socket of dockerd.
    """
    if not targets:
        return []
    rounds = math.ceil(len(targets) / AT_ONCE)
    with closing(Namespace()) as host, closing(RequestLoop(Listener(), concurrent=AT_ONCE)) as loop:
        connections = []
        for address, port in targets:
            connections.append(TcpConnection(host, address, port, seconds, seconds, idle_seconds=PORT_IDLE_SECONDS))
        loop.run(connections, time.monotonic() + rounds * (2 * seconds + 1))
    return [connection.answer for connection in connections]
