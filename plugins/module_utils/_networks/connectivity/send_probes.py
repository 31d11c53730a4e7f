# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Runs probes: each sends its requests, and converts the answers to a result."""

from __future__ import annotations

from abc import ABC, abstractmethod
from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from ..._base.kernel.ipvs import Endpoint
from ..._base.kernel.namespaces import Namespace
from .model import Result
from .plan import DnsProbe, PingProbe, PortProbe, VipProbe
from .send_loop import Exchange
from .send_requests import DnsQuery, Ping
from .send_tcp import TcpConnection
from .verdicts import dns_result, ping_result, port_result, vip_result


@dataclass(frozen=True)
class Timeouts:
    """The timeout of each kind of request, in seconds. `answer` starts after the TCP handshake."""

    dns: float = 3.0
    connect: float = 3.0
    answer: float = 2.0
    ping: float = 3.0


@dataclass
class KernelState:
    """What the kernel of this node shows, by network: the backend of each IPVS connection, and the VTEP of each remote address."""

    backends: Mapping[str, Mapping[Endpoint, str]]
    vteps: Mapping[str, Mapping[str, str]]


class ProbeRun(ABC):
    """One run of a probe. If a probe fails, it is repeated with a new run."""

    requests: Sequence[Exchange]

    @abstractmethod
    def result(self, kernel: KernelState) -> Result:
        """Return the result, after all requests have ended."""


class DnsRun(ProbeRun):
    def __init__(self, probe: DnsProbe, namespace: Namespace, timeouts: Timeouts) -> None:
        self._probe = probe
        self._query = DnsQuery(namespace, probe.name, timeouts.dns)
        self.requests = (self._query,)

    def result(self, kernel: KernelState) -> Result:
        return dns_result(self._probe, self._query.response.addresses, self._query.response.error)


class VipRun(ProbeRun):
    def __init__(self, probe: VipProbe, namespace: Namespace, timeouts: Timeouts) -> None:
        self._probe = probe
        self._connections = tuple(
            TcpConnection(namespace, probe.address, probe.port, timeouts.connect) for _number in range(probe.connections)
        )
        self.requests = self._connections

    def result(self, kernel: KernelState) -> Result:
        answers = [connection.answer for connection in self._connections]
        return vip_result(self._probe, answers, kernel.backends.get(self._probe.network, {}))


class PortRun(ProbeRun):
    def __init__(self, probe: PortProbe, namespace: Namespace, timeouts: Timeouts, hostname: str) -> None:
        self._probe = probe
        self._hostname = hostname
        answer_seconds = timeouts.answer if probe.open else 0.0
        self._connection = TcpConnection(namespace, probe.address, probe.port, timeouts.connect, answer_seconds)
        self.requests = (self._connection,)

    def result(self, kernel: KernelState) -> Result:
        return port_result(self._probe, self._hostname, self._connection.answer)


class PingRun(ProbeRun):
    def __init__(self, probe: PingProbe, namespace: Namespace, timeouts: Timeouts, mtus: Mapping[str, int]) -> None:
        self.probe = probe
        self._small = Ping(namespace, probe.address, timeouts.ping)
        self._full = Ping(namespace, probe.address, timeouts.ping, mtus)
        self.requests = (self._small, self._full)

    @property
    def answered(self) -> int:
        """Return the number of pings with a reply."""
        return sum(ping.answer.answered for ping in (self._small, self._full))

    def result(self, kernel: KernelState) -> Result:
        vtep = kernel.vteps.get(self.probe.network, {}).get(self.probe.address, "")
        return ping_result(self.probe, self._small.answer, self._full.answer, vtep)
