# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Sends the attempts that the controller planned for this host."""

from __future__ import annotations

import socket
import struct
import time
from collections.abc import Sequence
from contextlib import closing
from dataclasses import asdict
from functools import cached_property
from pathlib import Path
from typing import Any, Callable

from ..._base.core.errors import SwarmError
from ..._base.engine.balancers import find_balancer
from ..._base.engine.client import Engine
from ..._base.kernel import netlink
from ..._base.kernel.namespaces import Namespace, docker_namespace
from . import dns
from .attempts import ICMP, NAME, TCP, Attempt, NextHop, Outcome, Routing, hop_limit, upstream_servers
from .send_loop import Exchange, Listener, RequestLoop
from .send_requests import Datagram, DnsQuery, Ping
from .send_tcp import DEADLINE, TcpConnection

SECONDS = 3.0
BLOCKED_SECONDS = 1.2
"""A healthy host waits this long for the packets that it drops. It is enough to send each of them twice."""
PAUSE_SECONDS = 1.0
CONCURRENT = 256
"""Most attempts only wait for their timeout, so they should do it together."""
Started = tuple[Exchange, Callable[[], Outcome]]


class _Origin:
    """A namespace in which attempts start."""

    def __init__(self, namespace: Namespace, resolv_conf: str = "") -> None:
        self.namespace = namespace
        self._resolv_conf = resolv_conf

    @cached_property
    def routing(self) -> Routing:
        with self.namespace.entered():
            rows = [line.split() for line in _text("/proc/thread-self/net/route").splitlines()[1:]]
            links = netlink.links()
        routes = []
        for interface, destination, gateway, _flags, _references, _use, _metric, mask, *_rest in rows:
            # a blackhole route has no interface
            if interface in links:
                route = NextHop(interface, _ipv4(gateway) if int(gateway, 16) else "")
                routes.append((f"{_ipv4(destination)}/{_ipv4(mask)}", route))
        return Routing(routes, links)

    @cached_property
    def upstream_servers(self) -> int:
        return upstream_servers(_text(self._resolv_conf), _text("/etc/resolv.conf"))


def _text(path: str) -> str:
    try:
        return Path(path).read_text(encoding="utf-8", errors="replace")
    except OSError:
        return ""


def _ipv4(hexadecimal: str) -> str:
    return socket.inet_ntoa(struct.pack("=I", int(hexadecimal, 16)))


class _Sender:
    """Opens each namespace once. Without an Engine, attempts can only start on the host."""

    def __init__(self, engine: Engine | None) -> None:
        self._engine = engine
        self._host = _Origin(Namespace())
        self._origins = {("", ""): self._host}

    def close(self) -> None:
        for origin in self._origins.values():
            origin.namespace.close()

    def _origin(self, attempt: Attempt) -> _Origin:
        key = (attempt.container, attempt.namespace)
        if key not in self._origins and attempt.container and self._engine:
            container = self._engine.get(f"/containers/{attempt.container}/json")
            self._origins[key] = _Origin(Namespace(container["NetworkSettings"]["SandboxKey"]), container.get("ResolvConfPath") or "")
        elif key not in self._origins:
            self._origins[key] = _Origin(docker_namespace(find_balancer(attempt.namespace)))
        return self._origins[key]

    def start(self, attempt: Attempt) -> Started:
        """Return the request, and the function that returns its outcome. Raises SwarmError if it cannot be sent."""
        origin = self._origin(attempt)
        seconds = SECONDS if attempt.expected else BLOCKED_SECONDS
        if attempt.kind == NAME:
            return _query(attempt, origin)
        hops = hop_limit(attempt.target, origin.routing, self._host.routing) if attempt.contained else 0
        if hops is None:
            raise SwarmError("the packet would leave through a physical network, to a router that is not in the inventory")
        if attempt.kind == ICMP:
            ping = Ping(origin.namespace, attempt.target, seconds, hops=hops)
            return ping, lambda: _outcome(ping.answer.answered, ping.answer.detail or ("reply" if ping.answer.answered else "no reply"))
        if attempt.kind == TCP:
            connection = TcpConnection(origin.namespace, attempt.target, attempt.port, seconds, hops=hops)
            return connection, lambda: _outcome(connection.answer.is_open, str(connection.answer), connection.answer.local[0])
        datagram = Datagram(origin.namespace, attempt.target, attempt.port, SECONDS)
        return datagram, lambda: _outcome(datagram.answered, datagram.detail)


def _outcome(reached: bool | None, detail: str, source: str = "") -> Outcome:
    return Outcome(None if detail == DEADLINE else reached, detail, source)


def _query(attempt: Attempt, origin: _Origin) -> Started:
    servers = origin.upstream_servers
    if attempt.contained and servers > dns.MAX_SIGNATURES:
        raise SwarmError(f"the container has {servers} DNS servers, and Docker would forward the query to the last one")
    query = DnsQuery(origin.namespace, attempt.target, SECONDS, signatures=servers if servers <= dns.MAX_SIGNATURES else 0)

    def outcome() -> Outcome:
        found = query.response.addresses
        detail = ", ".join(sorted(found)) or query.response.error or "no address"
        return _outcome(bool(found.intersection(attempt.addresses)) if query.responded or attempt.expected else None, detail)

    return query, outcome


def send_attempts(engine: Engine | None, attempts: Sequence[Attempt], retry_seconds: float, seconds: float) -> dict[str, dict[str, Any]]:
    """Return the outcome of each attempt, by its key. No request is sent after `seconds`."""
    outcomes: dict[Attempt, Outcome] = {}
    began = time.monotonic()
    with closing(_Sender(engine)) as sender, closing(RequestLoop(Listener(), concurrent=CONCURRENT)) as loop:
        while attempts:
            started: dict[Attempt, Started] = {}
            for attempt in attempts:
                try:
                    started[attempt] = sender.start(attempt)
                except SwarmError as error:
                    outcomes[attempt] = Outcome(None, str(error).rstrip("."))
            loop.run([request for request, _outcome in started.values()], began + seconds)
            outcomes.update({attempt: outcome() for attempt, (_request, outcome) in started.items()})
            in_time = time.monotonic() + PAUSE_SECONDS < began + min(retry_seconds, seconds)
            attempts = [attempt for attempt in started if attempt.required and not outcomes[attempt].reached and in_time]
            loop.listen(PAUSE_SECONDS if attempts else 0)
    return {attempt.key: asdict(outcome) for attempt, outcome in outcomes.items()}
