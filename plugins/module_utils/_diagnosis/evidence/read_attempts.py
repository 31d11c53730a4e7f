# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads which names and connections of a task fail. It sends nothing.

conntrack keeps a connection without an answer for two minutes. A refused connection and a name
that does not exist leave no trace, so two raw sockets get a copy of just these answers.
"""

from __future__ import annotations

import math
import socket
import struct
from collections import Counter
from collections.abc import Collection, Iterable, Iterator, Sequence
from contextlib import ExitStack, suppress

from ..._base.kernel import conntrack, netlink
from ..._base.kernel.namespaces import Namespace
from ..._base.kernel.ports import SOCKETS
from ..._base.kernel.socket_load import used_source_ports
from ..._hosts.settings.read import read_parameter
from ..._networks.connectivity import dns
from ..._networks.connectivity.read_capture import SO_RCVBUFFORCE, attach_filter
from ..._networks.connectivity.send_tcp import CONTAINED_PORTS
from .activity import FailedConnection, UdpFlow
from .cluster import addresses_of
from .read_namespaces import EMBEDDED_DNS
from .references import is_host_name

MAX_PACKETS = 2000
MAX_SHOWN = 20
BUFFER_BYTES = 1 << 20
NEARLY_ALL = 0.9
UDP_HEADER = 8
RESET_AND_ACK = 0x14
REFUSALS = (
    (0xB1, 0, 0, 0),  # X = the length of the IP header
    (0x50, 0, 0, 13),  # the flags of TCP
    (0x15, 0, 3, RESET_AND_ACK),
    (0x40, 0, 0, 4),  # the sequence number, which is 0 only in the answer to a SYN
    (0x15, 0, 1, 0),
    (0x06, 0, 0, 80),  # accept the headers
    (0x06, 0, 0, 0),
)


class AnswerWatch:
    """Collects the answers of Docker's DNS server, and refusals. Raises OSError and SwarmError."""

    def __init__(self, namespace: Namespace, opened: ExitStack) -> None:
        self._tcp = opened.enter_context(namespace.socket(socket.AF_INET, socket.SOCK_RAW, socket.IPPROTO_TCP))
        attach_filter(self._tcp, REFUSALS)
        self._udp = opened.enter_context(namespace.socket(socket.AF_INET, socket.SOCK_RAW, socket.IPPROTO_UDP))
        self._udp.setsockopt(socket.SOL_SOCKET, SO_RCVBUFFORCE, BUFFER_BYTES)
        # the socket then gets only packets from this address. It fails if the interface lo is down
        with suppress(OSError):
            self._udp.connect((EMBEDDED_DNS, 0))

    def failed_names(self, search_domains: Sequence[str]) -> list[str]:
        """Return the names for which the task has got no address."""
        responses = [packet[UDP_HEADER:] for source, packet in _received(self._udp) if source == EMBEDDED_DNS]
        return failed_names(responses, search_domains)

    def refusals(self) -> list[FailedConnection]:
        """Return the connections that were refused."""
        counts: Counter[tuple[str, int]] = Counter()
        for source, packet in _received(self._tcp):
            # other packets can have arrived before the filter was attached
            if packet[13:14] == bytes([RESET_AND_ACK]) and packet[4:8] == bytes(4):
                counts[source, int.from_bytes(packet[:2], "big")] += 1
        return [FailedConnection(*target, count, refused=True) for target, count in counts.most_common(MAX_SHOWN)]


def _received(raw: socket.socket) -> Iterator[tuple[str, bytes]]:
    """Return the source and the payload of each IP packet in the buffer of a socket."""
    for _number in range(MAX_PACKETS):
        try:
            packet, (source, _port) = raw.recvfrom(512)
        except OSError:
            return
        yield source, packet[4 * (packet[0] & 0xF) :]


def failed_names(responses: Iterable[bytes], search_domains: Sequence[str]) -> list[str]:
    """Return the names without an answer. A resolver tries each search domain, and one success counts."""
    asked: Counter[str] = Counter()
    resolved = set()
    for response in responses:
        try:
            name, kind = _question(response)
        except (IndexError, struct.error):
            continue
        for domain in sorted(search_domains, key=len, reverse=True):
            name = name.removesuffix(f".{domain.lower().rstrip('.')}")
        _id, flags, _questions, answers, _authorities, _additions = dns.HEADER.unpack_from(response)
        if answers or flags & dns.TRUNCATED:
            resolved.add(name)
        elif kind == dns.TYPE_A and is_host_name(name):
            asked[name] += 1
    return [name for name, _count in asked.most_common() if name not in resolved][:MAX_SHOWN]


def _question(response: bytes) -> tuple[str, int]:
    labels = []
    position = dns.HEADER.size
    while response[position]:
        end = position + 1 + response[position]
        labels.append(response[position + 1 : end].decode("ascii", "replace").lower())
        position = end
    return ".".join(labels), struct.unpack_from("!H", response, position + 1)[0]


def read_unanswered() -> list[FailedConnection]:
    """Return the TCP connections from the namespace of this thread that got no answer, unless a later one did. Raises OSError."""
    ages: dict[tuple[str, int], list[int]] = {}
    lifetime = _lifetime("tcp_timeout_syn_sent")
    local = _local_addresses()
    for flow in conntrack.unanswered_flows(socket.IPPROTO_TCP):
        # the playbook verify tries from the containers what must not work
        if flow.source in local and flow.source_port not in CONTAINED_PORTS:
            ages.setdefault((flow.address, flow.port), []).append(lifetime - flow.seconds_left)
    failed = [FailedConnection(*target, len(times), min(times), max(times) - min(times)) for target, times in ages.items()]
    if failed:
        # an open connection does not count: it can be older than the fault
        kept = _lifetime("tcp_timeout_time_wait")
        finished = sorted(conntrack.finished_flows(), key=lambda flow: flow.seconds_left)
        successes = {(flow.address, flow.port): kept - flow.seconds_left for flow in finished if flow.source in local}
        failed = [each for each in failed if each.age < successes.get((each.address, each.port), math.inf)]
    return sorted(failed, key=lambda connection: connection.age)[:MAX_SHOWN]


def count_unroutable() -> int:
    """Return how often a program in the namespace of this thread has found no route. Raises OSError."""
    names, values = (SOCKETS / "snmp").read_text().splitlines()[:2]
    return int(dict(zip(names.split(), values.split()))["OutNoRoutes"])


def read_exhausted() -> dict[str, int]:
    """Return the servers for which the namespace of this thread has hardly a source port left."""
    first, last = map(int, (read_parameter("net/ipv4/ip_local_port_range") or "1 65535").split())
    ports = range(first, last + 1)
    used = used_source_ports(ports, at_least=int(NEARLY_ALL * len(ports)))
    return dict.fromkeys(used, len(ports))


def read_udp_flows(ports: Collection[int]) -> list[UdpFlow]:
    """Return the newest flow to each receiver of these ports of the host. Raises OSError."""
    newest = {}
    lifetime = _lifetime("udp_timeout")
    local = _local_addresses()
    for flow in sorted(conntrack.unanswered_flows(socket.IPPROTO_UDP), key=lambda flow: flow.seconds_left):
        if flow.port in ports and flow.address in local:
            age = lifetime - flow.seconds_left
            newest[flow.port, flow.receiver] = UdpFlow(flow.source, flow.address, flow.port, flow.receiver, age)
    return list(newest.values())


def _lifetime(name: str) -> int:
    return int(read_parameter(f"net/netfilter/nf_conntrack_{name}") or 0)


def _local_addresses() -> set[str]:
    return {address for link in netlink.links().values() for address in addresses_of(link)}
